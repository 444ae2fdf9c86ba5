name: A bug or a wrong verdict
description: The kit crashes, fails correct code, passes wrong code, or says something untrue.
body:
  - type: markdown
    attributes:
      value: >-
        In a course, ask your course's staff first. Please post no whole solution, no student's
        data and no course secret.
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `npx flotilla --version`.
      placeholder: 0.14.0+3f9a1c2
    validations:
      required: true
  - type: input
    id: token
    attributes:
      label: Replay token
      description: If a test failed, the word after `npx flotilla replay`.
      placeholder: 5-random-five-s7-v0.14.0
  - type: input
    id: system
    attributes:
      label: System
      description: Your operating system, and your Node.js version or browser.
  - type: textarea
    id: output
    attributes:
      label: The command and its output
      render: text
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect?
      description: >-
        For a wrong verdict, quote the paper or the lab's page, and the lines of code that matter.
