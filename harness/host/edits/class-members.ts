/**
 * The methods and fields of a student's class, and the loose ends among them.
 *
 * A forgotten statement often leaves a loose end: a method that nothing calls, a field that nothing
 * fills or nothing reads, or a timer that nothing stops.
 * Promises: it knows no types, so everything is matched by name. In doubt there is no loose end.
 * Read next: missing-statements.ts, which ties them up.
 */
import type {AnyNode, ClassBody, MethodDefinition} from 'acorn';
import {
  FILLING_METHODS, filledFields, isBlank, isEmptyCollection, isOwnMember, mainName, nameOfTop,
  nodesIn,
} from '../function-facts';
import type {ParsedFile} from './parsed-file';
import {leavesEmpty} from './record-fields';

export interface LooseEnd {
  readonly kind: 'uncalled' | 'unfilled' | 'unstopped' | 'unread';
  /** The method or the field. */
  readonly name: string;
  /** True for a field of a plain record. */
  readonly isOfRecord?: boolean;
}

export class ClassMembers {
  readonly methods: readonly MethodDefinition[];
  readonly nodes: readonly AnyNode[];
  readonly looseEnds: readonly LooseEnd[];
  /** The first value of each field, or undefined if it is declared without one. */
  private readonly valuesByField: ReadonlyMap<string, AnyNode | undefined>;

  constructor(top: ClassBody, private readonly file: ParsedFile) {
    this.nodes = nodesIn(top);
    this.methods = top.body.filter(one => one.type === 'MethodDefinition')
      .filter(({kind, key}) => kind === 'method' && key.type === 'Identifier');
    this.valuesByField = new Map(top.body.filter(one => one.type === 'PropertyDefinition')
      .filter(({key}) => key.type === 'Identifier')
      .map(({key, value}) => [mainName(key), value ?? undefined]));
    this.looseEnds = this.findLooseEnds();
  }

  get fields(): readonly string[] {
    return [...this.valuesByField.keys()];
  }

  get timerFields(): readonly string[] {
    return this.fields.filter(name => this.holdsTimer(name));
  }

  get firstValues(): readonly AnyNode[] {
    return [...this.valuesByField.values()].filter(value => value !== undefined);
  }

  /** Whether a field is null or undefined at first. */
  startsMissing(field: string): boolean {
    const first = this.valuesByField.get(field);
    return first !== undefined && /^(?:null|undefined)$/.test(this.file.source(first));
  }

  /** Whether a field has a value from the start and keeps it, as a client's id does. */
  isConstant(field: string): boolean {
    const {file} = this;
    const isAssigned = this.nodes.some(node =>
      /^(?:Assignment|Update)Expression$/.test(node.type) &&
      nameOfTop(file.topOf(node)) !== 'constructor' &&
      file.source(node).replace(/^\W+/, '').match(/^this\.(\w+)/)?.[1] === field);
    const isLoose = this.looseEnds.some(({kind, name}) => kind === 'unfilled' && name === field);
    const first = this.valuesByField.get(field);
    // A literal may be the first value of a field whose only assignment is the mistake.
    return !isAssigned && !isLoose && first?.type !== 'Literal';
  }

  private findLooseEnds(): readonly LooseEnd[] {
    const {file, methods, nodes} = this;
    const listed = (kind: LooseEnd['kind'], names: readonly string[]): readonly LooseEnd[] =>
      names.map(name => ({kind, name}));
    const uncalled = methods.filter(one => this.isUncalled(one)).map(({key}) => mainName(key));
    const own = nodes.filter(one => one.type === 'PropertyDefinition')
      .filter(one => file.isPrivate(one) || !this.isUsedFromOutside(mainName(one.key)))
      .map(({key}) => mainName(key));
    const unread = own.filter(name => this.isUnread(name));
    return nodes.some(one => this.givesThisAway(one)) ? [] : [
      ...listed('uncalled', uncalled),
      ...listed('unfilled', own.filter(name => this.isUnfilled(name))),
      ...listed('unstopped', unread.filter(name => this.holdsTimer(name))),
      ...listed('unread', unread.filter(name => !this.holdsTimer(name))),
    ];
  }

  /** Any member may be used where `this` is passed on, or indexed. */
  private givesThisAway(node: AnyNode): boolean {
    if (node.type !== 'ThisExpression') return false;
    const parent = this.file.parentOf(node);
    if (parent.type === 'MemberExpression') return parent.computed;
    return parent.type !== 'VariableDeclarator' || parent.id.type !== 'ObjectPattern';
  }

  /** Only a private method counts, because the kit calls the others. */
  private isUncalled(method: MethodDefinition): boolean {
    const isOutside = ({start}: AnyNode): boolean => start < method.start || start >= method.end;
    return this.file.isPrivate(method) && !this.usesOf(mainName(method.key)).some(isOutside);
  }

  private isUsedFromOutside(field: string): boolean {
    return this.file.nodes.some(one => one.type === 'MemberExpression' && !isOwnMember(one) &&
      mainName(one.property) === field);
  }

  private isUnfilled(field: string): boolean {
    const {file, nodes} = this;
    const first = this.valuesByField.get(field);
    const firstText = first === undefined ? '' : file.source(first);
    const isCollection = first !== undefined && isEmptyCollection(first);
    const startsEmpty = first === undefined || isCollection || isBlank(first) ||
      /^(?:-1|-Infinity|new \w+Array\(0?\))$/.test(firstText);
    const uses = this.usesOf(field).filter(one => file.parentOf(one).type !== 'PropertyDefinition');
    const isFilled = nodes.filter(({type}) => /(?:Statement|ArrowFunctionExpression)$/.test(type))
      .some(one => filledFields(one).includes(field));
    return startsEmpty && uses.length > 0 && !isFilled && uses.every(one =>
      !this.isPatternTarget(one) && (!isCollection || this.leavesCollectionEmpty(one)));
  }

  /** Destructuring may assign to the field. */
  private isPatternTarget(name: AnyNode): boolean {
    return this.file.pathTo(name).some(({type}) => /^(?:Array|Object)Pattern$/.test(type)) &&
      isOwnMember(this.file.parentOf(name));
  }

  private leavesCollectionEmpty(name: AnyNode): boolean {
    const member = this.file.parentOf(name);
    return isOwnMember(member) && leavesEmpty(member, this.file);
  }

  /** Methods assign the field or put values into it, and do nothing else with it. */
  private isUnread(field: string): boolean {
    const {file} = this;
    const users = this.usesOf(field).map(name => file.parentOf(name)).filter(isOwnMember)
      .map(member => [member, file.parentOf(member)] as const);
    return users.length > 0 && this.usesOf(field).length === users.length + 1 &&
      users.every(([member, user]) => this.onlyWrites(user, member)) &&
      users.some(([member]) => nameOfTop(file.topOf(member)) !== 'constructor');
  }

  private onlyWrites(user: AnyNode, member: AnyNode): boolean {
    const {file} = this;
    const isStatement = (node: AnyNode): boolean =>
      file.parentOf(node).type === 'ExpressionStatement';
    if (user.type === 'AssignmentExpression') {
      return user.left === member && (user.operator === '=' || isStatement(user));
    }
    if (user.type === 'UpdateExpression') return isStatement(user);
    const first = this.valuesByField.get(mainName(member));
    return first !== undefined && isEmptyCollection(first) && user.type === 'MemberExpression' &&
      !user.computed && isStatement(file.parentOf(user)) &&
      (FILLING_METHODS.test(mainName(user)) || /^(?:clear|delete)$/.test(mainName(user)));
  }

  private holdsTimer(field: string): boolean {
    return this.nodes.filter(one => one.type === 'AssignmentExpression').some(({left, right}) =>
      mainName(left) === field && /^set(?:Timeout|Interval)\(/.test(this.file.source(right)));
  }

  /** Lists the places where the name stands as a property, also in a pattern. */
  private usesOf(name: string): readonly AnyNode[] {
    return this.nodes.flatMap((one): readonly AnyNode[] => (
      one.type === 'MemberExpression' ? [one.property]
        : one.type === 'PropertyDefinition' || one.type === 'Property' &&
          this.file.parentOf(one).type === 'ObjectPattern' ? [one.key] : []
    )).filter(one => one.type === 'Identifier' && one.name === name);
  }
}
