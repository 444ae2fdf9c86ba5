/**
 * Tells the lines that a JVM prints by itself from those of the program or tool that it runs.
 *
 * HotSpot logs its warnings to standard output. Options cannot replace this file: a course or a
 * student may start Java with any command, and some warnings come before the options are read.
 * Read next: line-pipe.ts; versions.ts.
 */

/** The log's time is the uptime, unless -Xlog asks for the date. Some locales write a comma. */
const LOG_TIME = /\[(?:\d+[.,]\d{3}s|\d+[mn]s|[\d-]{10}T[\d:.]{12}[+-]\d{4}) *\]/;
/** Further fields, such as the id of the process, may come before the level and the tags. */
const LOG_FIELDS = /(?:\[[^\]]{1,64}\]){0,9}\[(trace|debug|info|warning|error) *\]\[[\w, ]+\]/;
/** A line begins like "[0.002s][warning][os,container]". */
const LOG_HEAD = new RegExp(LOG_TIME.source + LOG_FIELDS.source);
const WARNING_HEAD = /(?:OpenJDK|Java HotSpot\(TM\)) [\w -]{1,30} VM warning: /;
const JVM_HEAD = new RegExp(`${LOG_HEAD.source}|${WARNING_HEAD.source}`);
/** Java's tools repeat the options that they find in variables such as JAVA_TOOL_OPTIONS. */
const OPTIONS_NOTE = /^(?:NOTE: )?Picked up \w*JAVA\w*_OPTIONS: /;

/**
 * Returns the offset at which the JVM's text begins in a line of standard output, if it has any.
 * The JVM has threads of its own, so it may print between two pieces of a long answer.
 */
export function findJvmText(line: string): number | undefined {
  // An answer may quote a warning.
  const endsAnswer = line.trimEnd().endsWith('}') && !line.startsWith('[');
  if (endsAnswer) return undefined;
  return JVM_HEAD.exec(line)?.index;
}

/** An error is no notice, because it may say why the JVM did not start. */
export function isJavaNotice(line: string): boolean {
  if (OPTIONS_NOTE.test(line)) return true;
  const head = JVM_HEAD.exec(line);
  return head?.index === 0 && head[1] !== 'error';
}

export function withoutJavaNotices(output: string): string {
  return output.split('\n').filter(line => !isJavaNotice(line)).join('\n');
}
