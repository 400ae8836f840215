// Works out what each expression in a program may hold, without running it.
//
// Every object, array and function in the source stands for all the values that it creates. Those flow through
// assignments, calls and messages, in any order, and the program is read again until nothing new flows anywhere.
// A variable that holds different things at different times therefore has the members of all of them.

import { MEMBERS, NAMESPACES } from "./built-ins.js";

/** @import { Node } from "./tree.js" */

/**
 * What an expression, a variable or a field may hold.
 * @typedef {Set<Value>} Values
 */

/** Each pass carries values at least one step further. Ordinary programs need fewer than ten. */
const MAX_PASSES = 16;
/** The kind under which a message is filed if its real kind is computed. */
const ANY_KIND = "";
/** The methods that store their last argument in an array, a Set or a Map. */
const STORING = ["push", "unshift", "fill", "splice", "add", "set"];
/** The types of a command's fields. */
const COMMAND = {
  client: "string",
  seq: "number",
  op: "string",
  key: "string",
  value: "string",
  old: "string",
};

export class Value {
  /** @type {Map<string, Values>} */
  fields = new Map();
  /**
   * The items of a collection, and the fields of an object whose keys are computed.
   * @type {Values}
   */
  items = new Set();

  /**
   * @param {string} type `object`, `class`, `boolean` or a key of `MEMBERS`
   * @param {Node} [node] the code that creates it
   */
  constructor(type, node) {
    this.type = type;
    this.node = node;
  }

  /**
   * Returns a field's values, adding the field if it's new.
   * @param {string} name
   */
  field(name) {
    return cached(this.fields, name, () => new Set());
  }
}

export class Inference {
  /**
   * The value that each node creates, and the built-in values by name.
   * @type {Map<Node | string, Value>}
   */
  #created = new Map();
  /**
   * The values of each variable by its definition, and the results of each function by its node.
   * @type {Map<Node, Values>}
   */
  #stored = new Map();
  /**
   * The messages that are sent, by kind.
   * @type {Map<string, Values>}
   */
  #messages = new Map();
  /**
   * What each expression held in the last pass.
   * @type {Map<Node, Values>}
   */
  #evaluated = new Map();
  #hasChanged = true;

  /** @param {Node} root */
  constructor(root) {
    for (let pass = 0; this.#hasChanged && pass < MAX_PASSES; pass += 1) {
      this.#hasChanged = false;
      this.#evaluated.clear();
      this.valuesOf(root);
    }
  }

  /**
   * Returns what an expression may hold.
   * @param {Node | undefined} node
   * @returns {Values}
   */
  valuesOf(node) {
    if (!node) return new Set();
    return cached(this.#evaluated, node, () => {
      for (const child of node.children) this.valuesOf(child);
      return new Set(this.#evaluate(node));
    });
  }

  /**
   * @param {Node} node one whose children have been evaluated
   * @returns {Iterable<Value>}
   */
  #evaluate(node) {
    const [first, second, third] = node.children;
    switch (node.name) {
      case "String":
        return [this.#create("string", node)];
      case "TemplateString":
        return [this.#builtIn("string")];
      case "Number":
        return [this.#builtIn("number")];
      case "BooleanLiteral":
        return [this.#builtIn("boolean")];
      case "VariableName":
        return this.#variable(node);
      case "this":
        return this.#self(node);
      case "super":
        return this.#instancesOf(node.closest((above) => above.child("ClassBody"))?.after("extends"));
      case "ArrayExpression":
        return this.#array(node, this.#arguments(node).flatMap(toArray));
      case "ObjectExpression":
        return this.#object(node);
      case "ClassDeclaration":
      case "ClassExpression":
        return this.#named(node, this.#class(node));
      case "FunctionDeclaration":
      case "FunctionExpression":
      case "ArrowFunction":
        return this.#named(node, this.#function(node));
      case "MemberExpression":
        return this.#read(this.valuesOf(first), second?.name === "PropertyName" ? second.text : null);
      case "CallExpression":
        return this.#call(node);
      case "NewExpression":
        return this.#construct(node);
      case "ParenthesizedExpression":
        return this.valuesOf(first);
      case "ConditionalExpression":
        return [...this.valuesOf(third), ...this.valuesOf(node.children.at(-1))];
      case "BinaryExpression":
        if (second?.name === "CompareOp") return [this.#builtIn("boolean")];
        if (second?.name !== "LogicOp") return this.#arithmetic(node);
        return [...(second.text === "&&" ? [] : this.valuesOf(first)), ...this.valuesOf(third)];
      case "AssignmentExpression":
        this.#assign(first, this.valuesOf(third));
        return this.valuesOf(third);
      default:
        this.#execute(node);
        return [];
    }
  }

  /**
   * Applies the effect of a node that has no value.
   * @param {Node} node
   */
  #execute(node) {
    const { name, children } = node;
    if (["VariableDeclaration", "ParamList", "PatternProperty"].includes(name)) {
      for (const [n, child] of children.entries()) {
        if (child.name === "Equals") this.#assign(children[n - 1], this.valuesOf(children[n + 1]));
      }
    } else if (name === "ForOfSpec") {
      this.#assign(children.at(-3), this.#read(this.valuesOf(node.after("of")), null));
    } else if (name === "ForInSpec") {
      this.#assign(children.at(-3), [this.#builtIn("string")]);
    } else if (name === "ReturnStatement") {
      const owner = node.closest((above) => above.child("ParamList"));
      if (owner) this.#flow(this.valuesOf(node.after("return")), this.#storedAt(owner));
    }
  }

  /**
   * @param {Node | undefined} target a variable, a member or a pattern
   * @param {Iterable<Value>} values
   */
  #assign(target, values) {
    if (!target) return;
    const { name, children } = target;

    if (name === "VariableDefinition" || name === "VariableName") {
      const definition = target.definition();
      if (definition) this.#flow(values, this.#storedAt(definition));
    } else if (name === "MemberExpression") {
      const key = target.child("PropertyName")?.text;
      for (const owner of this.valuesOf(children[0])) {
        if (!key) this.#flow(values, owner.items);
        else if (!MEMBERS.has(owner.type)) this.#flow(values, owner.field(key));
      }
    } else if (name === "ArrayPattern") {
      for (const child of children) this.#assign(child, this.#read(values, null));
    } else if (name === "ObjectPattern") {
      for (const property of children) {
        const [key, alias] = property.children;
        if (key?.name === "Spread") this.#assign(alias, values);
        else if (key) this.#assign(key.name === "PropertyName" ? alias : key, this.#read(values, key.text));
      }
    }
  }

  /**
   * Returns a member of each of some values.
   * @param {Iterable<Value>} owners
   * @param {string | null} key null for an item, or a computed key
   */
  #read(owners, key) {
    return [...owners].flatMap((owner) => {
      if (key === null) return [...owner.items];
      const member = MEMBERS.get(owner.type)?.get(key);
      if (member) return member.parameters ? [] : [this.#builtIn(member.result)];
      return [...(owner.fields.get(key) ?? owner.items)];
    });
  }

  /** @param {Node} node a variable's name */
  #variable(node) {
    const definition = node.definition();
    if (definition) return this.#storedAt(definition);

    const { text } = node;
    if (text === "me") return [this.#builtIn("string")];
    if (text === "majority") return [this.#builtIn("number")];
    if (text === "servers" || text === "others") return this.#array(node, [this.#builtIn("string")]);
    return NAMESPACES.includes(text) ? [this.#builtIn(text)] : [];
  }

  /** @param {Node} node a use of `this` */
  #self(node) {
    const isMethod = (/** @type {Node} */ above) =>
      above.parent?.name === "ClassBody" || (above.name === "Property" && above.child("ParamList"));
    const member = node.closest(isMethod);
    return member ? [this.#ownerOf(member)] : [];
  }

  /**
   * Returns the object, class or instance that a member is declared for.
   * @param {Node} member
   */
  #ownerOf(member) {
    const body = /** @type {Node} */ (member.parent);
    return member.child("static") && body.parent
      ? this.#create("class", body.parent)
      : this.#create("object", body);
  }

  /** @param {Node} node a binary expression */
  #arithmetic({ children: [left, operator, right] }) {
    const operands = [...this.valuesOf(left), ...this.valuesOf(right)];
    const isText = operator?.text === "+" && operands.some(({ type }) => type === "string");
    return [this.#builtIn(isText ? "string" : "number")];
  }

  /**
   * @param {Node} node
   * @param {Iterable<Value>} items
   */
  #array(node, items) {
    const array = this.#create("array", node);
    this.#flow(items, array.items);
    return [array];
  }

  /** @param {Node} node an object literal */
  #object(node) {
    const object = this.#create("object", node);
    for (const property of node.children) {
      if (property.child("Spread")) this.#copyFields(this.valuesOf(property.after("Spread")), object);
      else this.#define(property);
    }
    return [object];
  }

  /** @param {Node} node */
  #class(node) {
    const body = node.child("ClassBody");
    if (body) {
      for (const member of body.children) this.#define(member);
      this.#copyFields(this.#instancesOf(node.after("extends")), this.#create("object", body));
    }
    return this.#create("class", node);
  }

  /**
   * Adds a property of an object literal, or a member of a class, to its owner.
   * @param {Node} member
   */
  #define(member) {
    const owner = this.#ownerOf(member);
    const key = member.child("PropertyDefinition");
    const last = member.children.at(-1);
    const field = key ? owner.field(key.text) : owner.items;

    if (member.child("get")) this.#flow(this.#storedAt(member), field);
    else if (member.child("set")) this.#invoke([this.#function(member)], [field]);
    else if (member.child("ParamList")) this.#flow([this.#function(member)], field);
    else if (key && key === last && member.name === "Property") this.#flow(this.#variable(key), field);
    else this.#flow(this.valuesOf(last), field);
  }

  /** @param {Node} node */
  #function(node) {
    const body = node.after("Arrow");
    if (body) this.#flow(this.valuesOf(body), this.#storedAt(node));
    return this.#create("function", node);
  }

  /**
   * Assigns a function or a class to its own name, if it has one.
   * @param {Node} node
   * @param {Value} value
   */
  #named(node, value) {
    this.#assign(node.child("VariableDefinition"), [value]);
    return [value];
  }

  /** @param {Node | undefined} node an expression for a class */
  #instancesOf(node) {
    const bodies = [...this.valuesOf(node)].flatMap((value) => value.node?.child("ClassBody") ?? []);
    return bodies.map((body) => this.#create("object", body));
  }

  /**
   * Returns the values of each argument of a call, or of each item of an array literal.
   * @param {Node | undefined} list
   * @returns {Iterable<Value>[]}
   */
  #arguments(list) {
    const nodes = list?.children ?? [];
    return nodes.flatMap((node, n) => {
      if (node.name === "Spread") return [];
      const values = this.valuesOf(node);
      return [nodes[n - 1]?.name === "Spread" ? this.#read(values, null) : values];
    });
  }

  /** @param {Node} node */
  #construct(node) {
    const callee = node.after("new");
    const args = this.#arguments(node.child("ArgList"));

    if (callee && ["Array", "Set", "Map"].includes(callee.text)) {
      const collection = this.#create(callee.text.toLowerCase(), node);
      if (collection.type === "set") this.#flow(this.#read(args[0] ?? [], null), collection.items);
      return [collection];
    }

    const instances = this.#instancesOf(callee);
    this.#invoke(this.#read(instances, "constructor"), args);
    return instances;
  }

  /** @param {Node} node */
  #call(node) {
    const [callee] = node.children;
    const args = this.#arguments(node.child("ArgList"));
    if (callee.name === "VariableName" && !callee.definition()) return this.#callApi(callee.text, args);
    if (callee.name === "super") return this.#invoke(this.#read(this.valuesOf(callee), "constructor"), args);

    const method = callee.child("PropertyName")?.text;
    const receivers = method ? [...this.valuesOf(callee.children[0])] : [];
    return [
      ...this.#invoke(this.valuesOf(callee), args),
      ...receivers.flatMap((receiver) => [...this.#callBuiltIn(node, receiver, method ?? "", args)]),
    ];
  }

  /**
   * Passes arguments to the program's own functions, and returns their results.
   * @param {Iterable<Value>} callees
   * @param {Iterable<Value>[]} args
   */
  #invoke(callees, args) {
    return [...callees].flatMap(({ type, node }) => {
      if (type !== "function" || !node) return [];

      const parts = node.child("ParamList")?.children ?? [];
      const parameters = parts.filter(
        ({ name }) => name === "VariableDefinition" || name.endsWith("Pattern"),
      );
      for (const [n, parameter] of parameters.entries()) {
        const isRest = parts[parts.indexOf(parameter) - 1]?.name === "Spread";
        this.#assign(
          parameter,
          isRest ? this.#array(parameter, args.slice(n).flatMap(toArray)) : (args[n] ?? []),
        );
      }
      return [...this.#storedAt(node)];
    });
  }

  /**
   * @param {string} name
   * @param {Iterable<Value>[]} args
   * @returns {Iterable<Value>}
   */
  #callApi(name, [first = [], second = [], third = []]) {
    if (name === "persistent") return first;
    if (name === "read" || name === "String") return [this.#builtIn("string")];

    if (name === "send") this.#send(second, third);
    else if (name === "broadcast") this.#send(first, second);
    else if (name === "on") this.#invoke(second, [this.#received(first), [this.#builtIn("string")]]);
    else if (name === "onRequest") this.#invoke(first, [[this.#command()]]);
    return [];
  }

  /**
   * @param {Node} call
   * @param {Value} receiver
   * @param {string} method
   * @param {Iterable<Value>[]} args
   * @returns {Iterable<Value>}
   */
  #callBuiltIn(call, receiver, method, args) {
    const member = MEMBERS.get(receiver.type)?.get(method);
    if (!member) return [];

    const { items } = receiver;
    const [first = []] = args;
    const isStoring = STORING.includes(method) && (method !== "splice" || args.length > 2);
    if (isStoring) this.#flow(args.at(-1) ?? [], items);

    const takesCallback = /^\((test|callback|compare)/.test(member.parameters);
    const second = member.parameters === "(compare)" || method === "reduce" ? items : [];
    const results = takesCallback
      ? this.#invoke(first, [method === "reduce" ? (args[1] ?? []) : items, second])
      : [];

    switch (member.result) {
      case "":
        return [];
      case "same":
        return [receiver];
      case "item":
        return items;
      case "argument":
        return first;
      case "list":
        return this.#array(call, items);
      case "mapped":
        return this.#array(call, results);
      case "strings":
        return this.#array(call, [this.#builtIn("string")]);
      case "contents":
        return this.#array(call, [...first].flatMap(contentsOf));
      default:
        return [this.#builtIn(member.result)];
    }
  }

  /**
   * @param {Iterable<Value>} kinds
   * @param {Iterable<Value>} messages
   */
  #send(kinds, messages) {
    for (const kind of kinds) {
      this.#flow(
        messages,
        cached(this.#messages, textOf(kind), () => new Set()),
      );
    }
  }

  /**
   * Returns the messages that a handler for these kinds may receive.
   * @param {Iterable<Value>} kinds
   */
  #received(kinds) {
    const names = [...kinds].map(textOf);
    const matches = [...this.#messages].filter(
      ([kind]) => kind === ANY_KIND || names.includes(kind) || names.includes(ANY_KIND),
    );
    return matches.flatMap(([, messages]) => [...messages]);
  }

  #command() {
    const command = cached(this.#created, "command", () => new Value("object"));
    for (const [name, type] of Object.entries(COMMAND)) command.field(name).add(this.#builtIn(type));
    return command;
  }

  /**
   * @param {Iterable<Value>} sources
   * @param {Value} target
   */
  #copyFields(sources, target) {
    for (const source of sources) {
      for (const [name, values] of source.fields) {
        // A field whose value is unknown is news too, although nothing flows into it.
        this.#hasChanged ||= !target.fields.has(name);
        this.#flow(values, target.field(name));
      }
      this.#flow(source.items, target.items);
    }
  }

  /**
   * @param {Iterable<Value>} values
   * @param {Values} target
   */
  #flow(values, target) {
    const { size } = target;
    for (const value of values) target.add(value);
    this.#hasChanged ||= target.size > size;
  }

  /**
   * @param {string} type
   * @param {Node} node
   */
  #create(type, node) {
    return cached(this.#created, node, () => new Value(type, node));
  }

  /** @param {string} type */
  #builtIn(type) {
    return cached(this.#created, type, () => new Value(type));
  }

  /** @param {Node} node */
  #storedAt(node) {
    return cached(this.#stored, node, () => new Set());
  }
}

/** @param {Iterable<Value>} values */
const toArray = (values) => [...values];

/** @param {Value} value */
const contentsOf = ({ items, fields }) => [items, ...fields.values()].flatMap(toArray);

/**
 * Returns the contents of a string literal, or `ANY_KIND` for any other value.
 * @param {Value} value
 */
const textOf = ({ node }) => (node?.name === "String" ? node.text.slice(1, -1) : ANY_KIND);

/**
 * Returns a map's value for a key, creating it first if there is none.
 * @template K, V
 * @param {Map<K, V>} map
 * @param {K} key
 * @param {() => NoInfer<V>} create
 */
function cached(map, key, create) {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
