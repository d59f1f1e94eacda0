/*
 * The frames, in columns. Frame 0 is all threads together; each other one stands behind its caller, and behind what that
 * caller called before. `end` is the first frame that is not among those a frame called.
 */
class Tree {
  constructor(data) {
    const size = data.up.length + 1;
    Object.assign(this, {data, size, compared: 'selfBefore' in data});
    this.caller = new Int32Array(size).fill(-1);
    this.depth = new Int32Array(size);
    this.hidden = new Int32Array(size);
    this.end = new Int32Array(size).fill(size);
    this.method = Int32Array.from([-1, ...data.method]);
    this.self = Float64Array.from([0, ...data.self]);
    this.selfBefore = this.compared ? Float64Array.from([0, ...data.selfBefore]) : new Float64Array(size);
    this.#link(data.up);
    this.total = this.sums(i => this.self[i]);
    this.totalBefore = this.sums(i => this.selfBefore[i]);
    this.changed = this.sums(i => Math.abs(this.self[i] - this.selfBefore[i]));
    this.names = data.methods.map((name, i) => data.classes[data.classOfMethod[i]] + (name && '.' + name));
    this.labels = data.methods.map((name, i) => this.#label(data.classes[data.classOfMethod[i]], name));
  }

  #link(up) {
    let last = 0;
    for (let i = 1; i < this.size; i++) {
      for (let left = up[i - 1]; left > 0; left--) {
        this.end[last] = i;
        last = this.caller[last];
      }
      this.caller[i] = last;
      this.depth[i] = this.depth[last] + 1;
      last = i;
    }
  }

  #label(className, name) {
    if (name === '') {
      return className.replace(/^new .*\./, 'new '); // a type that is allocated, or the name of a thread
    }
    const bracket = name.indexOf('(', 1);
    return className.slice(className.lastIndexOf('.') + 1) + '.' + (bracket < 0 ? name : name.slice(0, bracket));
  }

  /** What each frame has of something, with all it called. */
  sums(own) {
    const sums = new Float64Array(this.size);
    for (let i = this.size - 1; i >= 0; i--) {
      sums[i] += own(i);
      if (i > 0) {
        sums[this.caller[i]] += sums[i];
      }
    }
    return sums;
  }

  name(i) {
    return i === 0 ? 'all threads' : this.names[this.method[i]];
  }

  label(i) {
    return i === 0 ? 'all threads' : this.labels[this.method[i]];
  }

  /** The method that made the objects of a frame, which is itself but for frames of types. */
  maker(i) {
    return i > 0 && this.labels[this.method[i]].startsWith('new ') ? this.caller[i] : i;
  }

  /** Who pays for a frame; nobody for threads and where there are no owners. */
  owner(i) {
    const {owners, ownerOfClass, classOfMethod, isCode} = this.data;
    const method = this.method[this.maker(i)];
    return owners && i > 0 && isCode[method] ? owners[ownerOfClass[classOfMethod[method]]] : null;
  }

  /** Threads, requests and allocated types have frames too, which belong neither to the user nor to a library. */
  #isMethod(i) {
    return i > 0 && this.data.isCode[this.method[i]] === 1;
  }

  isOwn(i) {
    return this.#isMethod(i) && this.data.isOwnClass?.[this.data.classOfMethod[this.method[i]]] === 1;
  }

  /** The JDK and generated classes count as libraries. */
  isLibrary(i) {
    return this.#isMethod(i) && !this.isOwn(i);
  }

  /** For each frame, the nearest own frame on its path, which may be itself; 0 if there is none. */
  nearestOwn() {
    const nearest = new Int32Array(this.size);
    for (let i = 1; i < this.size; i++) {
      nearest[i] = this.isOwn(i) ? i : nearest[this.caller[i]];
    }
    return nearest;
  }

  /** How a frame differs from the earlier measurement, with all it called. */
  change(i) {
    const [before, after] = [this.totalBefore[i], this.total[i]];
    return before === after ? 'same' : before === 0 ? 'new' : after === 0 ? 'gone' : after > before ? 'grown' : 'shrunk';
  }

  isAbove(caller, i) {
    return caller <= i && i < this.end[caller];
  }

  /** The frames a frame called. */
  callees(i) {
    const callees = [];
    for (let callee = i + 1; callee < this.end[i]; callee = this.end[callee]) {
      callees.push(callee);
    }
    return callees;
  }

  /** The frames of methods that fit, and what they cost with all they called; none is counted twice. */
  search(expression) {
    const fits = this.names.map(name => expression.test(name));
    const matches = new Uint8Array(this.size);
    const found = {matches, frames: 0, total: 0, totalBefore: 0};
    let covered = 0;
    for (let i = 1; i < this.size; i++) {
      if (fits[this.method[i]]) {
        matches[i] = 1;
        found.frames++;
        if (i >= covered) {
          covered = this.end[i];
          found.total += this.total[i];
          found.totalBefore += this.totalBefore[i];
        }
      }
    }
    return found;
  }

  /** What each own method cost, with the library code that it called. */
  ownMethods() {
    const nearest = this.nearestOwn();
    return this.#byMethod(i => nearest[i]);
  }

  /** What each other method cost itself, with the objects that it allocated. */
  otherMethods() {
    return this.#byMethod(i => this.isOwn(this.maker(i)) ? 0 : this.maker(i));
  }

  /** Charges each frame to the method of another frame, unless that is frame 0. */
  #byMethod(payer) {
    const count = this.names.length;
    const methods = Array.from({length: count}, (_, method) => ({method, self: 0, selfBefore: 0}));
    for (let i = 1; i < this.size; i++) {
      if (payer(i) > 0) {
        const sum = methods[this.method[payer(i)]];
        sum.self += this.self[i];
        sum.selfBefore += this.selfBefore[i];
      }
    }
    return methods;
  }
}
