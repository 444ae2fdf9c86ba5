# A class over a Kubernetes Indexed Job: eight parts, four at a time, on one shared volume.
#
#   kubectl delete job/flotilla-grade --ignore-not-found
#   kubectl apply -f docs/examples/kubernetes.yaml
#   until kubectl get job/flotilla-grade -o jsonpath='{.status.conditions[*].type}' |
#     grep -Eq 'Complete|Failed'; do sleep 30; done
#
# A Job runs once, so the first line removes the one of last time. Parts grade only what is new.
# The Dockerfile beside this file builds the image. The volume holds the course folder raft26/ and the
# download. For pods on several machines it needs the access mode ReadWriteMany.
#
# The lab and the download go into `command` below. With a late rule, add --roster or --moodle,
# unless the download has the submission times. When the Job is over, merge on any machine that sees
# the volume. This names parts that failed:
#
#   npx flotilla course merge --course /volume/raft26
#
# Without a course, the words of `command` after flotilla.js are: grade, /volume/submissions, --out,
# /volume/parts, and options such as --lab and --policy. Create /volume/parts first, so that the
# results belong to you and not to root. Then merge with:
#
#   npm run grade -- merge /volume/parts --out /volume/results
apiVersion: batch/v1
kind: Job
metadata:
  name: flotilla-grade
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 4
  # A part whose machine is lost is started again and goes on where it was.
  backoffLimitPerIndex: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: grade
          image: registry.example.org/flotilla-kit:1
          workingDir: /kit
          # A command replaces the image's entry point, so it names the init again.
          command: [tini, --, node, harness/cli/flotilla.js, course, grade, "1", /volume/lab1.zip,
                    --course, /volume/raft26, --jobs, "2"]
          env:
            # The same as completions above: Kubernetes sets JOB_COMPLETION_INDEX, but not this.
            - name: JOB_COMPLETIONS
              value: "8"
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {cpu: "2", memory: 6Gi}
          # TypeScript runs under Deno, which needs no privileges. If your cluster forbids root, add
          # runAsUser with the id of the volume's owner. Lab 12 in other languages needs
          # `privileged: true` in place of the setting below (docs/sandbox.md).
          securityContext:
            allowPrivilegeEscalation: false
          volumeMounts:
            - {name: class, mountPath: /volume}
      volumes:
        - name: class
          persistentVolumeClaim:
            claimName: flotilla-class
