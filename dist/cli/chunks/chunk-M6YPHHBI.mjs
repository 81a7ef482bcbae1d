import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  parseYaml
} from "./chunk-MIKBBPY2.mjs";
import {
  require_node_util
} from "./chunk-WN6776VT.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  _enum,
  _nonnegative,
  array,
  boolean,
  int,
  looseObject,
  optional,
  record,
  safeParse,
  string
} from "./chunk-2WDRPNCP.mjs";
import {
  UserError,
  formatLocation
} from "./chunk-2GYGV5KD.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import {
  __commonJS,
  __require,
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// required:node:vm
var require_node_vm = __commonJS({
  "required:node:vm"(exports, module) {
    module.exports = __require("node:vm");
  }
});

// node_modules/nunjucks/src/lib.js
var require_lib = __commonJS({
  "node_modules/nunjucks/src/lib.js"(exports, module) {
    "use strict";
    var ArrayProto = Array.prototype;
    var ObjProto = Object.prototype;
    var escapeMap = {
      "&": "&amp;",
      '"': "&quot;",
      "'": "&#39;",
      "<": "&lt;",
      ">": "&gt;",
      "\\": "&#92;"
    };
    var escapeRegex = /[&"'<>\\]/g;
    var _exports = module.exports = {};
    function hasOwnProp(obj, k) {
      return ObjProto.hasOwnProperty.call(obj, k);
    }
    _exports.hasOwnProp = hasOwnProp;
    function lookupEscape(ch) {
      return escapeMap[ch];
    }
    function _prettifyError(path2, withInternals, err) {
      if (!err.Update) {
        err = new _exports.TemplateError(err);
      }
      err.Update(path2);
      if (!withInternals) {
        var old = err;
        err = new Error(old.message);
        err.name = old.name;
      }
      return err;
    }
    _exports._prettifyError = _prettifyError;
    function TemplateError2(message, lineno, colno) {
      var err;
      var cause;
      if (message instanceof Error) {
        cause = message;
        message = cause.name + ": " + cause.message;
      }
      if (Object.setPrototypeOf) {
        err = new Error(message);
        Object.setPrototypeOf(err, TemplateError2.prototype);
      } else {
        err = this;
        Object.defineProperty(err, "message", {
          enumerable: false,
          writable: true,
          value: message
        });
      }
      Object.defineProperty(err, "name", {
        value: "Template render error"
      });
      if (Error.captureStackTrace) {
        Error.captureStackTrace(err, this.constructor);
      }
      var getStack;
      if (cause) {
        var stackDescriptor = Object.getOwnPropertyDescriptor(cause, "stack");
        getStack = stackDescriptor && (stackDescriptor.get || function() {
          return stackDescriptor.value;
        });
        if (!getStack) {
          getStack = function getStack2() {
            return cause.stack;
          };
        }
      } else {
        var stack = new Error(message).stack;
        getStack = function getStack2() {
          return stack;
        };
      }
      Object.defineProperty(err, "stack", {
        get: function get() {
          return getStack.call(err);
        }
      });
      Object.defineProperty(err, "cause", {
        value: cause
      });
      err.lineno = lineno;
      err.colno = colno;
      err.firstUpdate = true;
      err.Update = function Update(path2) {
        var msg = "(" + (path2 || "unknown path") + ")";
        if (this.firstUpdate) {
          if (this.lineno && this.colno) {
            msg += " [Line " + this.lineno + ", Column " + this.colno + "]";
          } else if (this.lineno) {
            msg += " [Line " + this.lineno + "]";
          }
        }
        msg += "\n ";
        if (this.firstUpdate) {
          msg += " ";
        }
        this.message = msg + (this.message || "");
        this.firstUpdate = false;
        return this;
      };
      return err;
    }
    if (Object.setPrototypeOf) {
      Object.setPrototypeOf(TemplateError2.prototype, Error.prototype);
    } else {
      TemplateError2.prototype = Object.create(Error.prototype, {
        constructor: {
          value: TemplateError2
        }
      });
    }
    _exports.TemplateError = TemplateError2;
    function escape(val) {
      return val.replace(escapeRegex, lookupEscape);
    }
    _exports.escape = escape;
    function isFunction(obj) {
      return ObjProto.toString.call(obj) === "[object Function]";
    }
    _exports.isFunction = isFunction;
    function isArray(obj) {
      return ObjProto.toString.call(obj) === "[object Array]";
    }
    _exports.isArray = isArray;
    function isString(obj) {
      return ObjProto.toString.call(obj) === "[object String]";
    }
    _exports.isString = isString;
    function isObject(obj) {
      return ObjProto.toString.call(obj) === "[object Object]";
    }
    _exports.isObject = isObject;
    function _prepareAttributeParts(attr) {
      if (!attr) {
        return [];
      }
      if (typeof attr === "string") {
        return attr.split(".");
      }
      return [attr];
    }
    function getAttrGetter(attribute) {
      var parts = _prepareAttributeParts(attribute);
      return function attrGetter(item) {
        var _item = item;
        for (var i = 0; i < parts.length; i++) {
          var part = parts[i];
          if (hasOwnProp(_item, part)) {
            _item = _item[part];
          } else {
            return void 0;
          }
        }
        return _item;
      };
    }
    _exports.getAttrGetter = getAttrGetter;
    function groupBy(obj, val, throwOnUndefined) {
      var result = {};
      var iterator2 = isFunction(val) ? val : getAttrGetter(val);
      for (var i = 0; i < obj.length; i++) {
        var value = obj[i];
        var key = iterator2(value, i);
        if (key === void 0 && throwOnUndefined === true) {
          throw new TypeError('groupby: attribute "' + val + '" resolved to undefined');
        }
        (result[key] || (result[key] = [])).push(value);
      }
      return result;
    }
    _exports.groupBy = groupBy;
    function toArray(obj) {
      return Array.prototype.slice.call(obj);
    }
    _exports.toArray = toArray;
    function without(array2) {
      var result = [];
      if (!array2) {
        return result;
      }
      var length2 = array2.length;
      var contains = toArray(arguments).slice(1);
      var index = -1;
      while (++index < length2) {
        if (indexOf(contains, array2[index]) === -1) {
          result.push(array2[index]);
        }
      }
      return result;
    }
    _exports.without = without;
    function repeat2(char_, n) {
      var str = "";
      for (var i = 0; i < n; i++) {
        str += char_;
      }
      return str;
    }
    _exports.repeat = repeat2;
    function each(obj, func, context2) {
      if (obj == null) {
        return;
      }
      if (ArrayProto.forEach && obj.forEach === ArrayProto.forEach) {
        obj.forEach(func, context2);
      } else if (obj.length === +obj.length) {
        for (var i = 0, l = obj.length; i < l; i++) {
          func.call(context2, obj[i], i, obj);
        }
      }
    }
    _exports.each = each;
    function map2(obj, func) {
      var results = [];
      if (obj == null) {
        return results;
      }
      if (ArrayProto.map && obj.map === ArrayProto.map) {
        return obj.map(func);
      }
      for (var i = 0; i < obj.length; i++) {
        results[results.length] = func(obj[i], i);
      }
      if (obj.length === +obj.length) {
        results.length = obj.length;
      }
      return results;
    }
    _exports.map = map2;
    function asyncIter(arr, iter, cb) {
      var i = -1;
      function next() {
        i++;
        if (i < arr.length) {
          iter(arr[i], i, next, cb);
        } else {
          cb();
        }
      }
      next();
    }
    _exports.asyncIter = asyncIter;
    function asyncFor(obj, iter, cb) {
      var keys = keys_(obj || {});
      var len = keys.length;
      var i = -1;
      function next() {
        i++;
        var k = keys[i];
        if (i < len) {
          iter(k, obj[k], i, len, next);
        } else {
          cb();
        }
      }
      next();
    }
    _exports.asyncFor = asyncFor;
    function indexOf(arr, searchElement, fromIndex) {
      return Array.prototype.indexOf.call(arr || [], searchElement, fromIndex);
    }
    _exports.indexOf = indexOf;
    function keys_(obj) {
      var arr = [];
      for (var k in obj) {
        if (hasOwnProp(obj, k)) {
          arr.push(k);
        }
      }
      return arr;
    }
    _exports.keys = keys_;
    function _entries(obj) {
      return keys_(obj).map(function(k) {
        return [k, obj[k]];
      });
    }
    _exports._entries = _entries;
    function _values(obj) {
      return keys_(obj).map(function(k) {
        return obj[k];
      });
    }
    _exports._values = _values;
    function extend(obj1, obj2) {
      obj1 = obj1 || {};
      keys_(obj2).forEach(function(k) {
        obj1[k] = obj2[k];
      });
      return obj1;
    }
    _exports._assign = _exports.extend = extend;
    function inOperator(key, val) {
      if (isArray(val) || isString(val)) {
        return val.indexOf(key) !== -1;
      } else if (isObject(val)) {
        return key in val;
      }
      throw new Error('Cannot use "in" operator to search for "' + key + '" in unexpected types.');
    }
    _exports.inOperator = inOperator;
  }
});

// node_modules/nunjucks/src/lexer.js
var require_lexer = __commonJS({
  "node_modules/nunjucks/src/lexer.js"(exports, module) {
    "use strict";
    var lib = require_lib();
    var whitespaceChars = " \n	\r\xA0";
    var delimChars = "()[]{}%*-+~/#,:|.<>=!";
    var intChars = "0123456789";
    var BLOCK_START = "{%";
    var BLOCK_END = "%}";
    var VARIABLE_START = "{{";
    var VARIABLE_END = "}}";
    var COMMENT_START = "{#";
    var COMMENT_END = "#}";
    var TOKEN_STRING = "string";
    var TOKEN_WHITESPACE = "whitespace";
    var TOKEN_DATA = "data";
    var TOKEN_BLOCK_START = "block-start";
    var TOKEN_BLOCK_END = "block-end";
    var TOKEN_VARIABLE_START = "variable-start";
    var TOKEN_VARIABLE_END = "variable-end";
    var TOKEN_COMMENT = "comment";
    var TOKEN_LEFT_PAREN = "left-paren";
    var TOKEN_RIGHT_PAREN = "right-paren";
    var TOKEN_LEFT_BRACKET = "left-bracket";
    var TOKEN_RIGHT_BRACKET = "right-bracket";
    var TOKEN_LEFT_CURLY = "left-curly";
    var TOKEN_RIGHT_CURLY = "right-curly";
    var TOKEN_OPERATOR = "operator";
    var TOKEN_COMMA = "comma";
    var TOKEN_COLON = "colon";
    var TOKEN_TILDE = "tilde";
    var TOKEN_PIPE = "pipe";
    var TOKEN_INT = "int";
    var TOKEN_FLOAT = "float";
    var TOKEN_BOOLEAN = "boolean";
    var TOKEN_NONE = "none";
    var TOKEN_SYMBOL = "symbol";
    var TOKEN_SPECIAL = "special";
    var TOKEN_REGEX = "regex";
    function token(type, value, lineno, colno) {
      return {
        type,
        value,
        lineno,
        colno
      };
    }
    var Tokenizer = /* @__PURE__ */ (function() {
      function Tokenizer2(str, opts) {
        this.str = str;
        this.index = 0;
        this.len = str.length;
        this.lineno = 0;
        this.colno = 0;
        this.in_code = false;
        opts = opts || {};
        var tags = opts.tags || {};
        this.tags = {
          BLOCK_START: tags.blockStart || BLOCK_START,
          BLOCK_END: tags.blockEnd || BLOCK_END,
          VARIABLE_START: tags.variableStart || VARIABLE_START,
          VARIABLE_END: tags.variableEnd || VARIABLE_END,
          COMMENT_START: tags.commentStart || COMMENT_START,
          COMMENT_END: tags.commentEnd || COMMENT_END
        };
        this.trimBlocks = !!opts.trimBlocks;
        this.lstripBlocks = !!opts.lstripBlocks;
      }
      var _proto = Tokenizer2.prototype;
      _proto.nextToken = function nextToken() {
        var lineno = this.lineno;
        var colno = this.colno;
        var tok;
        if (this.in_code) {
          var cur = this.current();
          if (this.isFinished()) {
            return null;
          } else if (cur === '"' || cur === "'") {
            return token(TOKEN_STRING, this._parseString(cur), lineno, colno);
          } else if (tok = this._extract(whitespaceChars)) {
            return token(TOKEN_WHITESPACE, tok, lineno, colno);
          } else if ((tok = this._extractString(this.tags.BLOCK_END)) || (tok = this._extractString("-" + this.tags.BLOCK_END))) {
            this.in_code = false;
            if (this.trimBlocks) {
              cur = this.current();
              if (cur === "\n") {
                this.forward();
              } else if (cur === "\r") {
                this.forward();
                cur = this.current();
                if (cur === "\n") {
                  this.forward();
                } else {
                  this.back();
                }
              }
            }
            return token(TOKEN_BLOCK_END, tok, lineno, colno);
          } else if ((tok = this._extractString(this.tags.VARIABLE_END)) || (tok = this._extractString("-" + this.tags.VARIABLE_END))) {
            this.in_code = false;
            return token(TOKEN_VARIABLE_END, tok, lineno, colno);
          } else if (cur === "r" && this.str.charAt(this.index + 1) === "/") {
            this.forwardN(2);
            var regexBody = "";
            while (!this.isFinished()) {
              if (this.current() === "/" && this.previous() !== "\\") {
                this.forward();
                break;
              } else {
                regexBody += this.current();
                this.forward();
              }
            }
            var POSSIBLE_FLAGS = ["g", "i", "m", "y"];
            var regexFlags = "";
            while (!this.isFinished()) {
              var isCurrentAFlag = POSSIBLE_FLAGS.indexOf(this.current()) !== -1;
              if (isCurrentAFlag) {
                regexFlags += this.current();
                this.forward();
              } else {
                break;
              }
            }
            return token(TOKEN_REGEX, {
              body: regexBody,
              flags: regexFlags
            }, lineno, colno);
          } else if (delimChars.indexOf(cur) !== -1) {
            this.forward();
            var complexOps = ["==", "===", "!=", "!==", "<=", ">=", "//", "**"];
            var curComplex = cur + this.current();
            var type;
            if (lib.indexOf(complexOps, curComplex) !== -1) {
              this.forward();
              cur = curComplex;
              if (lib.indexOf(complexOps, curComplex + this.current()) !== -1) {
                cur = curComplex + this.current();
                this.forward();
              }
            }
            switch (cur) {
              case "(":
                type = TOKEN_LEFT_PAREN;
                break;
              case ")":
                type = TOKEN_RIGHT_PAREN;
                break;
              case "[":
                type = TOKEN_LEFT_BRACKET;
                break;
              case "]":
                type = TOKEN_RIGHT_BRACKET;
                break;
              case "{":
                type = TOKEN_LEFT_CURLY;
                break;
              case "}":
                type = TOKEN_RIGHT_CURLY;
                break;
              case ",":
                type = TOKEN_COMMA;
                break;
              case ":":
                type = TOKEN_COLON;
                break;
              case "~":
                type = TOKEN_TILDE;
                break;
              case "|":
                type = TOKEN_PIPE;
                break;
              default:
                type = TOKEN_OPERATOR;
            }
            return token(type, cur, lineno, colno);
          } else {
            tok = this._extractUntil(whitespaceChars + delimChars);
            if (tok.match(/^[-+]?[0-9]+$/)) {
              if (this.current() === ".") {
                this.forward();
                var dec = this._extract(intChars);
                return token(TOKEN_FLOAT, tok + "." + dec, lineno, colno);
              } else {
                return token(TOKEN_INT, tok, lineno, colno);
              }
            } else if (tok.match(/^(true|false)$/)) {
              return token(TOKEN_BOOLEAN, tok, lineno, colno);
            } else if (tok === "none") {
              return token(TOKEN_NONE, tok, lineno, colno);
            } else if (tok === "null") {
              return token(TOKEN_NONE, tok, lineno, colno);
            } else if (tok) {
              return token(TOKEN_SYMBOL, tok, lineno, colno);
            } else {
              throw new Error("Unexpected value while parsing: " + tok);
            }
          }
        } else {
          var beginChars = this.tags.BLOCK_START.charAt(0) + this.tags.VARIABLE_START.charAt(0) + this.tags.COMMENT_START.charAt(0) + this.tags.COMMENT_END.charAt(0);
          if (this.isFinished()) {
            return null;
          } else if ((tok = this._extractString(this.tags.BLOCK_START + "-")) || (tok = this._extractString(this.tags.BLOCK_START))) {
            this.in_code = true;
            return token(TOKEN_BLOCK_START, tok, lineno, colno);
          } else if ((tok = this._extractString(this.tags.VARIABLE_START + "-")) || (tok = this._extractString(this.tags.VARIABLE_START))) {
            this.in_code = true;
            return token(TOKEN_VARIABLE_START, tok, lineno, colno);
          } else {
            tok = "";
            var data;
            var inComment = false;
            if (this._matches(this.tags.COMMENT_START)) {
              inComment = true;
              tok = this._extractString(this.tags.COMMENT_START);
            }
            while ((data = this._extractUntil(beginChars)) !== null) {
              tok += data;
              if ((this._matches(this.tags.BLOCK_START) || this._matches(this.tags.VARIABLE_START) || this._matches(this.tags.COMMENT_START)) && !inComment) {
                if (this.lstripBlocks && this._matches(this.tags.BLOCK_START) && this.colno > 0 && this.colno <= tok.length) {
                  var lastLine = tok.slice(-this.colno);
                  if (/^\s+$/.test(lastLine)) {
                    tok = tok.slice(0, -this.colno);
                    if (!tok.length) {
                      return this.nextToken();
                    }
                  }
                }
                break;
              } else if (this._matches(this.tags.COMMENT_END)) {
                if (!inComment) {
                  throw new Error("unexpected end of comment");
                }
                tok += this._extractString(this.tags.COMMENT_END);
                break;
              } else {
                tok += this.current();
                this.forward();
              }
            }
            if (data === null && inComment) {
              throw new Error("expected end of comment, got end of file");
            }
            return token(inComment ? TOKEN_COMMENT : TOKEN_DATA, tok, lineno, colno);
          }
        }
      };
      _proto._parseString = function _parseString(delimiter) {
        this.forward();
        var str = "";
        while (!this.isFinished() && this.current() !== delimiter) {
          var cur = this.current();
          if (cur === "\\") {
            this.forward();
            switch (this.current()) {
              case "n":
                str += "\n";
                break;
              case "t":
                str += "	";
                break;
              case "r":
                str += "\r";
                break;
              default:
                str += this.current();
            }
            this.forward();
          } else {
            str += cur;
            this.forward();
          }
        }
        this.forward();
        return str;
      };
      _proto._matches = function _matches(str) {
        if (this.index + str.length > this.len) {
          return null;
        }
        var m = this.str.slice(this.index, this.index + str.length);
        return m === str;
      };
      _proto._extractString = function _extractString(str) {
        if (this._matches(str)) {
          this.forwardN(str.length);
          return str;
        }
        return null;
      };
      _proto._extractUntil = function _extractUntil(charString) {
        return this._extractMatching(true, charString || "");
      };
      _proto._extract = function _extract(charString) {
        return this._extractMatching(false, charString);
      };
      _proto._extractMatching = function _extractMatching(breakOnMatch, charString) {
        if (this.isFinished()) {
          return null;
        }
        var first = charString.indexOf(this.current());
        if (breakOnMatch && first === -1 || !breakOnMatch && first !== -1) {
          var t = this.current();
          this.forward();
          var idx = charString.indexOf(this.current());
          while ((breakOnMatch && idx === -1 || !breakOnMatch && idx !== -1) && !this.isFinished()) {
            t += this.current();
            this.forward();
            idx = charString.indexOf(this.current());
          }
          return t;
        }
        return "";
      };
      _proto._extractRegex = function _extractRegex(regex) {
        var matches = this.currentStr().match(regex);
        if (!matches) {
          return null;
        }
        this.forwardN(matches[0].length);
        return matches;
      };
      _proto.isFinished = function isFinished() {
        return this.index >= this.len;
      };
      _proto.forwardN = function forwardN(n) {
        for (var i = 0; i < n; i++) {
          this.forward();
        }
      };
      _proto.forward = function forward() {
        this.index++;
        if (this.previous() === "\n") {
          this.lineno++;
          this.colno = 0;
        } else {
          this.colno++;
        }
      };
      _proto.backN = function backN(n) {
        for (var i = 0; i < n; i++) {
          this.back();
        }
      };
      _proto.back = function back() {
        this.index--;
        if (this.current() === "\n") {
          this.lineno--;
          var idx = this.src.lastIndexOf("\n", this.index - 1);
          if (idx === -1) {
            this.colno = this.index;
          } else {
            this.colno = this.index - idx;
          }
        } else {
          this.colno--;
        }
      };
      _proto.current = function current() {
        if (!this.isFinished()) {
          return this.str.charAt(this.index);
        }
        return "";
      };
      _proto.currentStr = function currentStr() {
        if (!this.isFinished()) {
          return this.str.substr(this.index);
        }
        return "";
      };
      _proto.previous = function previous() {
        return this.str.charAt(this.index - 1);
      };
      return Tokenizer2;
    })();
    module.exports = {
      lex: function lex(src, opts) {
        return new Tokenizer(src, opts);
      },
      TOKEN_STRING,
      TOKEN_WHITESPACE,
      TOKEN_DATA,
      TOKEN_BLOCK_START,
      TOKEN_BLOCK_END,
      TOKEN_VARIABLE_START,
      TOKEN_VARIABLE_END,
      TOKEN_COMMENT,
      TOKEN_LEFT_PAREN,
      TOKEN_RIGHT_PAREN,
      TOKEN_LEFT_BRACKET,
      TOKEN_RIGHT_BRACKET,
      TOKEN_LEFT_CURLY,
      TOKEN_RIGHT_CURLY,
      TOKEN_OPERATOR,
      TOKEN_COMMA,
      TOKEN_COLON,
      TOKEN_TILDE,
      TOKEN_PIPE,
      TOKEN_INT,
      TOKEN_FLOAT,
      TOKEN_BOOLEAN,
      TOKEN_NONE,
      TOKEN_SYMBOL,
      TOKEN_SPECIAL,
      TOKEN_REGEX
    };
  }
});

// node_modules/nunjucks/src/object.js
var require_object = __commonJS({
  "node_modules/nunjucks/src/object.js"(exports, module) {
    "use strict";
    function _defineProperties(target, props) {
      for (var i = 0; i < props.length; i++) {
        var descriptor = props[i];
        descriptor.enumerable = descriptor.enumerable || false;
        descriptor.configurable = true;
        if ("value" in descriptor) descriptor.writable = true;
        Object.defineProperty(target, _toPropertyKey(descriptor.key), descriptor);
      }
    }
    function _createClass(Constructor, protoProps, staticProps) {
      if (protoProps) _defineProperties(Constructor.prototype, protoProps);
      if (staticProps) _defineProperties(Constructor, staticProps);
      Object.defineProperty(Constructor, "prototype", { writable: false });
      return Constructor;
    }
    function _toPropertyKey(arg) {
      var key = _toPrimitive(arg, "string");
      return typeof key === "symbol" ? key : String(key);
    }
    function _toPrimitive(input, hint) {
      if (typeof input !== "object" || input === null) return input;
      var prim = input[Symbol.toPrimitive];
      if (prim !== void 0) {
        var res = prim.call(input, hint || "default");
        if (typeof res !== "object") return res;
        throw new TypeError("@@toPrimitive must return a primitive value.");
      }
      return (hint === "string" ? String : Number)(input);
    }
    function _inheritsLoose(subClass, superClass) {
      subClass.prototype = Object.create(superClass.prototype);
      subClass.prototype.constructor = subClass;
      _setPrototypeOf(subClass, superClass);
    }
    function _setPrototypeOf(o, p) {
      _setPrototypeOf = Object.setPrototypeOf ? Object.setPrototypeOf.bind() : function _setPrototypeOf2(o2, p2) {
        o2.__proto__ = p2;
        return o2;
      };
      return _setPrototypeOf(o, p);
    }
    var EventEmitter = __require("node:events");
    var lib = require_lib();
    function parentWrap(parent, prop) {
      if (typeof parent !== "function" || typeof prop !== "function") {
        return prop;
      }
      return function wrap() {
        var tmp = this.parent;
        this.parent = parent;
        var res = prop.apply(this, arguments);
        this.parent = tmp;
        return res;
      };
    }
    function extendClass(cls, name, props) {
      props = props || {};
      lib.keys(props).forEach(function(k) {
        props[k] = parentWrap(cls.prototype[k], props[k]);
      });
      var subclass = /* @__PURE__ */ (function(_cls) {
        _inheritsLoose(subclass2, _cls);
        function subclass2() {
          return _cls.apply(this, arguments) || this;
        }
        _createClass(subclass2, [{
          key: "typename",
          get: function get() {
            return name;
          }
        }]);
        return subclass2;
      })(cls);
      lib._assign(subclass.prototype, props);
      return subclass;
    }
    var Obj = /* @__PURE__ */ (function() {
      function Obj2() {
        this.init.apply(this, arguments);
      }
      var _proto = Obj2.prototype;
      _proto.init = function init() {
      };
      Obj2.extend = function extend(name, props) {
        if (typeof name === "object") {
          props = name;
          name = "anonymous";
        }
        return extendClass(this, name, props);
      };
      _createClass(Obj2, [{
        key: "typename",
        get: function get() {
          return this.constructor.name;
        }
      }]);
      return Obj2;
    })();
    var EmitterObj = /* @__PURE__ */ (function(_EventEmitter) {
      _inheritsLoose(EmitterObj2, _EventEmitter);
      function EmitterObj2() {
        var _this2;
        var _this;
        _this = _EventEmitter.call(this) || this;
        (_this2 = _this).init.apply(_this2, arguments);
        return _this;
      }
      var _proto2 = EmitterObj2.prototype;
      _proto2.init = function init() {
      };
      EmitterObj2.extend = function extend(name, props) {
        if (typeof name === "object") {
          props = name;
          name = "anonymous";
        }
        return extendClass(this, name, props);
      };
      _createClass(EmitterObj2, [{
        key: "typename",
        get: function get() {
          return this.constructor.name;
        }
      }]);
      return EmitterObj2;
    })(EventEmitter);
    module.exports = {
      Obj,
      EmitterObj
    };
  }
});

// node_modules/nunjucks/src/nodes.js
var require_nodes = __commonJS({
  "node_modules/nunjucks/src/nodes.js"(exports, module) {
    "use strict";
    function _defineProperties(target, props) {
      for (var i = 0; i < props.length; i++) {
        var descriptor = props[i];
        descriptor.enumerable = descriptor.enumerable || false;
        descriptor.configurable = true;
        if ("value" in descriptor) descriptor.writable = true;
        Object.defineProperty(target, _toPropertyKey(descriptor.key), descriptor);
      }
    }
    function _createClass(Constructor, protoProps, staticProps) {
      if (protoProps) _defineProperties(Constructor.prototype, protoProps);
      if (staticProps) _defineProperties(Constructor, staticProps);
      Object.defineProperty(Constructor, "prototype", { writable: false });
      return Constructor;
    }
    function _toPropertyKey(arg) {
      var key = _toPrimitive(arg, "string");
      return typeof key === "symbol" ? key : String(key);
    }
    function _toPrimitive(input, hint) {
      if (typeof input !== "object" || input === null) return input;
      var prim = input[Symbol.toPrimitive];
      if (prim !== void 0) {
        var res = prim.call(input, hint || "default");
        if (typeof res !== "object") return res;
        throw new TypeError("@@toPrimitive must return a primitive value.");
      }
      return (hint === "string" ? String : Number)(input);
    }
    function _inheritsLoose(subClass, superClass) {
      subClass.prototype = Object.create(superClass.prototype);
      subClass.prototype.constructor = subClass;
      _setPrototypeOf(subClass, superClass);
    }
    function _setPrototypeOf(o, p) {
      _setPrototypeOf = Object.setPrototypeOf ? Object.setPrototypeOf.bind() : function _setPrototypeOf2(o2, p2) {
        o2.__proto__ = p2;
        return o2;
      };
      return _setPrototypeOf(o, p);
    }
    var _require = require_object();
    var Obj = _require.Obj;
    function traverseAndCheck(obj, type, results) {
      if (obj instanceof type) {
        results.push(obj);
      }
      if (obj instanceof Node) {
        obj.findAll(type, results);
      }
    }
    var Node = /* @__PURE__ */ (function(_Obj) {
      _inheritsLoose(Node2, _Obj);
      function Node2() {
        return _Obj.apply(this, arguments) || this;
      }
      var _proto = Node2.prototype;
      _proto.init = function init(lineno, colno) {
        var _arguments = arguments, _this = this;
        for (var _len = arguments.length, args = new Array(_len > 2 ? _len - 2 : 0), _key = 2; _key < _len; _key++) {
          args[_key - 2] = arguments[_key];
        }
        this.lineno = lineno;
        this.colno = colno;
        this.fields.forEach(function(field, i) {
          var val = _arguments[i + 2];
          if (val === void 0) {
            val = null;
          }
          _this[field] = val;
        });
      };
      _proto.findAll = function findAll(type, results) {
        var _this2 = this;
        results = results || [];
        if (this instanceof NodeList) {
          this.children.forEach(function(child) {
            return traverseAndCheck(child, type, results);
          });
        } else {
          this.fields.forEach(function(field) {
            return traverseAndCheck(_this2[field], type, results);
          });
        }
        return results;
      };
      _proto.iterFields = function iterFields(func) {
        var _this3 = this;
        this.fields.forEach(function(field) {
          func(_this3[field], field);
        });
      };
      return Node2;
    })(Obj);
    var Value = /* @__PURE__ */ (function(_Node) {
      _inheritsLoose(Value2, _Node);
      function Value2() {
        return _Node.apply(this, arguments) || this;
      }
      _createClass(Value2, [{
        key: "typename",
        get: function get() {
          return "Value";
        }
      }, {
        key: "fields",
        get: function get() {
          return ["value"];
        }
      }]);
      return Value2;
    })(Node);
    var NodeList = /* @__PURE__ */ (function(_Node2) {
      _inheritsLoose(NodeList2, _Node2);
      function NodeList2() {
        return _Node2.apply(this, arguments) || this;
      }
      var _proto2 = NodeList2.prototype;
      _proto2.init = function init(lineno, colno, nodes) {
        _Node2.prototype.init.call(this, lineno, colno, nodes || []);
      };
      _proto2.addChild = function addChild(node2) {
        this.children.push(node2);
      };
      _createClass(NodeList2, [{
        key: "typename",
        get: function get() {
          return "NodeList";
        }
      }, {
        key: "fields",
        get: function get() {
          return ["children"];
        }
      }]);
      return NodeList2;
    })(Node);
    var Root = NodeList.extend("Root");
    var Literal = Value.extend("Literal");
    var _Symbol = Value.extend("Symbol");
    var Group = NodeList.extend("Group");
    var ArrayNode = NodeList.extend("Array");
    var Pair = Node.extend("Pair", {
      fields: ["key", "value"]
    });
    var Dict = NodeList.extend("Dict");
    var LookupVal = Node.extend("LookupVal", {
      fields: ["target", "val"]
    });
    var If = Node.extend("If", {
      fields: ["cond", "body", "else_"]
    });
    var IfAsync = If.extend("IfAsync");
    var InlineIf = Node.extend("InlineIf", {
      fields: ["cond", "body", "else_"]
    });
    var For = Node.extend("For", {
      fields: ["arr", "name", "body", "else_"]
    });
    var AsyncEach = For.extend("AsyncEach");
    var AsyncAll = For.extend("AsyncAll");
    var Macro = Node.extend("Macro", {
      fields: ["name", "args", "body"]
    });
    var Caller = Macro.extend("Caller");
    var Import = Node.extend("Import", {
      fields: ["template", "target", "withContext"]
    });
    var FromImport = /* @__PURE__ */ (function(_Node3) {
      _inheritsLoose(FromImport2, _Node3);
      function FromImport2() {
        return _Node3.apply(this, arguments) || this;
      }
      var _proto3 = FromImport2.prototype;
      _proto3.init = function init(lineno, colno, template, names, withContext) {
        _Node3.prototype.init.call(this, lineno, colno, template, names || new NodeList(), withContext);
      };
      _createClass(FromImport2, [{
        key: "typename",
        get: function get() {
          return "FromImport";
        }
      }, {
        key: "fields",
        get: function get() {
          return ["template", "names", "withContext"];
        }
      }]);
      return FromImport2;
    })(Node);
    var FunCall = Node.extend("FunCall", {
      fields: ["name", "args"]
    });
    var Filter = FunCall.extend("Filter");
    var FilterAsync = Filter.extend("FilterAsync", {
      fields: ["name", "args", "symbol"]
    });
    var KeywordArgs = Dict.extend("KeywordArgs");
    var Block = Node.extend("Block", {
      fields: ["name", "body"]
    });
    var Super = Node.extend("Super", {
      fields: ["blockName", "symbol"]
    });
    var TemplateRef = Node.extend("TemplateRef", {
      fields: ["template"]
    });
    var Extends = TemplateRef.extend("Extends");
    var Include = Node.extend("Include", {
      fields: ["template", "ignoreMissing"]
    });
    var Set2 = Node.extend("Set", {
      fields: ["targets", "value"]
    });
    var Switch = Node.extend("Switch", {
      fields: ["expr", "cases", "default"]
    });
    var Case = Node.extend("Case", {
      fields: ["cond", "body"]
    });
    var Output2 = NodeList.extend("Output");
    var Capture = Node.extend("Capture", {
      fields: ["body"]
    });
    var TemplateData = Literal.extend("TemplateData");
    var UnaryOp = Node.extend("UnaryOp", {
      fields: ["target"]
    });
    var BinOp = Node.extend("BinOp", {
      fields: ["left", "right"]
    });
    var In = BinOp.extend("In");
    var Is = BinOp.extend("Is");
    var Or = BinOp.extend("Or");
    var And = BinOp.extend("And");
    var Not = UnaryOp.extend("Not");
    var Add = BinOp.extend("Add");
    var Concat = BinOp.extend("Concat");
    var Sub = BinOp.extend("Sub");
    var Mul = BinOp.extend("Mul");
    var Div = BinOp.extend("Div");
    var FloorDiv = BinOp.extend("FloorDiv");
    var Mod = BinOp.extend("Mod");
    var Pow = BinOp.extend("Pow");
    var Neg = UnaryOp.extend("Neg");
    var Pos = UnaryOp.extend("Pos");
    var Compare = Node.extend("Compare", {
      fields: ["expr", "ops"]
    });
    var CompareOperand = Node.extend("CompareOperand", {
      fields: ["expr", "type"]
    });
    var CallExtension = Node.extend("CallExtension", {
      init: function init(ext, prop, args, contentArgs) {
        this.parent();
        this.extName = ext.__name || ext;
        this.prop = prop;
        this.args = args || new NodeList();
        this.contentArgs = contentArgs || [];
        this.autoescape = ext.autoescape;
      },
      fields: ["extName", "prop", "args", "contentArgs"]
    });
    var CallExtensionAsync = CallExtension.extend("CallExtensionAsync");
    function print(str, indent2, inline) {
      var lines2 = str.split("\n");
      lines2.forEach(function(line, i) {
        if (line && (inline && i > 0 || !inline)) {
          process.stdout.write(" ".repeat(indent2));
        }
        var nl = i === lines2.length - 1 ? "" : "\n";
        process.stdout.write("" + line + nl);
      });
    }
    function printNodes(node2, indent2) {
      indent2 = indent2 || 0;
      print(node2.typename + ": ", indent2);
      if (node2 instanceof NodeList) {
        print("\n");
        node2.children.forEach(function(n) {
          printNodes(n, indent2 + 2);
        });
      } else if (node2 instanceof CallExtension) {
        print(node2.extName + "." + node2.prop + "\n");
        if (node2.args) {
          printNodes(node2.args, indent2 + 2);
        }
        if (node2.contentArgs) {
          node2.contentArgs.forEach(function(n) {
            printNodes(n, indent2 + 2);
          });
        }
      } else {
        var nodes = [];
        var props = null;
        node2.iterFields(function(val, fieldName) {
          if (val instanceof Node) {
            nodes.push([fieldName, val]);
          } else {
            props = props || {};
            props[fieldName] = val;
          }
        });
        if (props) {
          print(JSON.stringify(props, null, 2) + "\n", null, true);
        } else {
          print("\n");
        }
        nodes.forEach(function(_ref) {
          var fieldName = _ref[0], n = _ref[1];
          print("[" + fieldName + "] =>", indent2 + 2);
          printNodes(n, indent2 + 4);
        });
      }
    }
    module.exports = {
      Node,
      Root,
      NodeList,
      Value,
      Literal,
      Symbol: _Symbol,
      Group,
      Array: ArrayNode,
      Pair,
      Dict,
      Output: Output2,
      Capture,
      TemplateData,
      If,
      IfAsync,
      InlineIf,
      For,
      AsyncEach,
      AsyncAll,
      Macro,
      Caller,
      Import,
      FromImport,
      FunCall,
      Filter,
      FilterAsync,
      KeywordArgs,
      Block,
      Super,
      Extends,
      Include,
      Set: Set2,
      Switch,
      Case,
      LookupVal,
      BinOp,
      In,
      Is,
      Or,
      And,
      Not,
      Add,
      Concat,
      Sub,
      Mul,
      Div,
      FloorDiv,
      Mod,
      Pow,
      Neg,
      Pos,
      Compare,
      CompareOperand,
      CallExtension,
      CallExtensionAsync,
      printNodes
    };
  }
});

// node_modules/nunjucks/src/parser.js
var require_parser = __commonJS({
  "node_modules/nunjucks/src/parser.js"(exports, module) {
    "use strict";
    function _inheritsLoose(subClass, superClass) {
      subClass.prototype = Object.create(superClass.prototype);
      subClass.prototype.constructor = subClass;
      _setPrototypeOf(subClass, superClass);
    }
    function _setPrototypeOf(o, p) {
      _setPrototypeOf = Object.setPrototypeOf ? Object.setPrototypeOf.bind() : function _setPrototypeOf2(o2, p2) {
        o2.__proto__ = p2;
        return o2;
      };
      return _setPrototypeOf(o, p);
    }
    var lexer3 = require_lexer();
    var nodes = require_nodes();
    var Obj = require_object().Obj;
    var lib = require_lib();
    var Parser = /* @__PURE__ */ (function(_Obj) {
      _inheritsLoose(Parser2, _Obj);
      function Parser2() {
        return _Obj.apply(this, arguments) || this;
      }
      var _proto = Parser2.prototype;
      _proto.init = function init(tokens) {
        this.tokens = tokens;
        this.peeked = null;
        this.breakOnBlocks = null;
        this.dropLeadingWhitespace = false;
        this.extensions = [];
      };
      _proto.nextToken = function nextToken(withWhitespace) {
        var tok;
        if (this.peeked) {
          if (!withWhitespace && this.peeked.type === lexer3.TOKEN_WHITESPACE) {
            this.peeked = null;
          } else {
            tok = this.peeked;
            this.peeked = null;
            return tok;
          }
        }
        tok = this.tokens.nextToken();
        if (!withWhitespace) {
          while (tok && tok.type === lexer3.TOKEN_WHITESPACE) {
            tok = this.tokens.nextToken();
          }
        }
        return tok;
      };
      _proto.peekToken = function peekToken() {
        this.peeked = this.peeked || this.nextToken();
        return this.peeked;
      };
      _proto.pushToken = function pushToken(tok) {
        if (this.peeked) {
          throw new Error("pushToken: can only push one token on between reads");
        }
        this.peeked = tok;
      };
      _proto.error = function error(msg, lineno, colno) {
        if (lineno === void 0 || colno === void 0) {
          var tok = this.peekToken() || {};
          lineno = tok.lineno;
          colno = tok.colno;
        }
        if (lineno !== void 0) {
          lineno += 1;
        }
        if (colno !== void 0) {
          colno += 1;
        }
        return new lib.TemplateError(msg, lineno, colno);
      };
      _proto.fail = function fail(msg, lineno, colno) {
        throw this.error(msg, lineno, colno);
      };
      _proto.skip = function skip(type) {
        var tok = this.nextToken();
        if (!tok || tok.type !== type) {
          this.pushToken(tok);
          return false;
        }
        return true;
      };
      _proto.expect = function expect(type) {
        var tok = this.nextToken();
        if (tok.type !== type) {
          this.fail("expected " + type + ", got " + tok.type, tok.lineno, tok.colno);
        }
        return tok;
      };
      _proto.skipValue = function skipValue(type, val) {
        var tok = this.nextToken();
        if (!tok || tok.type !== type || tok.value !== val) {
          this.pushToken(tok);
          return false;
        }
        return true;
      };
      _proto.skipSymbol = function skipSymbol(val) {
        return this.skipValue(lexer3.TOKEN_SYMBOL, val);
      };
      _proto.advanceAfterBlockEnd = function advanceAfterBlockEnd(name) {
        var tok;
        if (!name) {
          tok = this.peekToken();
          if (!tok) {
            this.fail("unexpected end of file");
          }
          if (tok.type !== lexer3.TOKEN_SYMBOL) {
            this.fail("advanceAfterBlockEnd: expected symbol token or explicit name to be passed");
          }
          name = this.nextToken().value;
        }
        tok = this.nextToken();
        if (tok && tok.type === lexer3.TOKEN_BLOCK_END) {
          if (tok.value.charAt(0) === "-") {
            this.dropLeadingWhitespace = true;
          }
        } else {
          this.fail("expected block end in " + name + " statement");
        }
        return tok;
      };
      _proto.advanceAfterVariableEnd = function advanceAfterVariableEnd() {
        var tok = this.nextToken();
        if (tok && tok.type === lexer3.TOKEN_VARIABLE_END) {
          this.dropLeadingWhitespace = tok.value.charAt(tok.value.length - this.tokens.tags.VARIABLE_END.length - 1) === "-";
        } else {
          this.pushToken(tok);
          this.fail("expected variable end");
        }
      };
      _proto.parseFor = function parseFor() {
        var forTok = this.peekToken();
        var node2;
        var endBlock;
        if (this.skipSymbol("for")) {
          node2 = new nodes.For(forTok.lineno, forTok.colno);
          endBlock = "endfor";
        } else if (this.skipSymbol("asyncEach")) {
          node2 = new nodes.AsyncEach(forTok.lineno, forTok.colno);
          endBlock = "endeach";
        } else if (this.skipSymbol("asyncAll")) {
          node2 = new nodes.AsyncAll(forTok.lineno, forTok.colno);
          endBlock = "endall";
        } else {
          this.fail("parseFor: expected for{Async}", forTok.lineno, forTok.colno);
        }
        node2.name = this.parsePrimary();
        if (!(node2.name instanceof nodes.Symbol)) {
          this.fail("parseFor: variable name expected for loop");
        }
        var type = this.peekToken().type;
        if (type === lexer3.TOKEN_COMMA) {
          var key = node2.name;
          node2.name = new nodes.Array(key.lineno, key.colno);
          node2.name.addChild(key);
          while (this.skip(lexer3.TOKEN_COMMA)) {
            var prim = this.parsePrimary();
            node2.name.addChild(prim);
          }
        }
        if (!this.skipSymbol("in")) {
          this.fail('parseFor: expected "in" keyword for loop', forTok.lineno, forTok.colno);
        }
        node2.arr = this.parseExpression();
        this.advanceAfterBlockEnd(forTok.value);
        node2.body = this.parseUntilBlocks(endBlock, "else");
        if (this.skipSymbol("else")) {
          this.advanceAfterBlockEnd("else");
          node2.else_ = this.parseUntilBlocks(endBlock);
        }
        this.advanceAfterBlockEnd();
        return node2;
      };
      _proto.parseMacro = function parseMacro() {
        var macroTok = this.peekToken();
        if (!this.skipSymbol("macro")) {
          this.fail("expected macro");
        }
        var name = this.parsePrimary(true);
        var args = this.parseSignature();
        var node2 = new nodes.Macro(macroTok.lineno, macroTok.colno, name, args);
        this.advanceAfterBlockEnd(macroTok.value);
        node2.body = this.parseUntilBlocks("endmacro");
        this.advanceAfterBlockEnd();
        return node2;
      };
      _proto.parseCall = function parseCall() {
        var callTok = this.peekToken();
        if (!this.skipSymbol("call")) {
          this.fail("expected call");
        }
        var callerArgs = this.parseSignature(true) || new nodes.NodeList();
        var macroCall = this.parsePrimary();
        this.advanceAfterBlockEnd(callTok.value);
        var body = this.parseUntilBlocks("endcall");
        this.advanceAfterBlockEnd();
        var callerName = new nodes.Symbol(callTok.lineno, callTok.colno, "caller");
        var callerNode = new nodes.Caller(callTok.lineno, callTok.colno, callerName, callerArgs, body);
        var args = macroCall.args.children;
        if (!(args[args.length - 1] instanceof nodes.KeywordArgs)) {
          args.push(new nodes.KeywordArgs());
        }
        var kwargs = args[args.length - 1];
        kwargs.addChild(new nodes.Pair(callTok.lineno, callTok.colno, callerName, callerNode));
        return new nodes.Output(callTok.lineno, callTok.colno, [macroCall]);
      };
      _proto.parseWithContext = function parseWithContext() {
        var tok = this.peekToken();
        var withContext = null;
        if (this.skipSymbol("with")) {
          withContext = true;
        } else if (this.skipSymbol("without")) {
          withContext = false;
        }
        if (withContext !== null) {
          if (!this.skipSymbol("context")) {
            this.fail("parseFrom: expected context after with/without", tok.lineno, tok.colno);
          }
        }
        return withContext;
      };
      _proto.parseImport = function parseImport() {
        var importTok = this.peekToken();
        if (!this.skipSymbol("import")) {
          this.fail("parseImport: expected import", importTok.lineno, importTok.colno);
        }
        var template = this.parseExpression();
        if (!this.skipSymbol("as")) {
          this.fail('parseImport: expected "as" keyword', importTok.lineno, importTok.colno);
        }
        var target = this.parseExpression();
        var withContext = this.parseWithContext();
        var node2 = new nodes.Import(importTok.lineno, importTok.colno, template, target, withContext);
        this.advanceAfterBlockEnd(importTok.value);
        return node2;
      };
      _proto.parseFrom = function parseFrom() {
        var fromTok = this.peekToken();
        if (!this.skipSymbol("from")) {
          this.fail("parseFrom: expected from");
        }
        var template = this.parseExpression();
        if (!this.skipSymbol("import")) {
          this.fail("parseFrom: expected import", fromTok.lineno, fromTok.colno);
        }
        var names = new nodes.NodeList();
        var withContext;
        while (1) {
          var nextTok = this.peekToken();
          if (nextTok.type === lexer3.TOKEN_BLOCK_END) {
            if (!names.children.length) {
              this.fail("parseFrom: Expected at least one import name", fromTok.lineno, fromTok.colno);
            }
            if (nextTok.value.charAt(0) === "-") {
              this.dropLeadingWhitespace = true;
            }
            this.nextToken();
            break;
          }
          if (names.children.length > 0 && !this.skip(lexer3.TOKEN_COMMA)) {
            this.fail("parseFrom: expected comma", fromTok.lineno, fromTok.colno);
          }
          var name = this.parsePrimary();
          if (name.value.charAt(0) === "_") {
            this.fail("parseFrom: names starting with an underscore cannot be imported", name.lineno, name.colno);
          }
          if (this.skipSymbol("as")) {
            var alias = this.parsePrimary();
            names.addChild(new nodes.Pair(name.lineno, name.colno, name, alias));
          } else {
            names.addChild(name);
          }
          withContext = this.parseWithContext();
        }
        return new nodes.FromImport(fromTok.lineno, fromTok.colno, template, names, withContext);
      };
      _proto.parseBlock = function parseBlock() {
        var tag = this.peekToken();
        if (!this.skipSymbol("block")) {
          this.fail("parseBlock: expected block", tag.lineno, tag.colno);
        }
        var node2 = new nodes.Block(tag.lineno, tag.colno);
        node2.name = this.parsePrimary();
        if (!(node2.name instanceof nodes.Symbol)) {
          this.fail("parseBlock: variable name expected", tag.lineno, tag.colno);
        }
        this.advanceAfterBlockEnd(tag.value);
        node2.body = this.parseUntilBlocks("endblock");
        this.skipSymbol("endblock");
        this.skipSymbol(node2.name.value);
        var tok = this.peekToken();
        if (!tok) {
          this.fail("parseBlock: expected endblock, got end of file");
        }
        this.advanceAfterBlockEnd(tok.value);
        return node2;
      };
      _proto.parseExtends = function parseExtends() {
        var tagName = "extends";
        var tag = this.peekToken();
        if (!this.skipSymbol(tagName)) {
          this.fail("parseTemplateRef: expected " + tagName);
        }
        var node2 = new nodes.Extends(tag.lineno, tag.colno);
        node2.template = this.parseExpression();
        this.advanceAfterBlockEnd(tag.value);
        return node2;
      };
      _proto.parseInclude = function parseInclude() {
        var tagName = "include";
        var tag = this.peekToken();
        if (!this.skipSymbol(tagName)) {
          this.fail("parseInclude: expected " + tagName);
        }
        var node2 = new nodes.Include(tag.lineno, tag.colno);
        node2.template = this.parseExpression();
        if (this.skipSymbol("ignore") && this.skipSymbol("missing")) {
          node2.ignoreMissing = true;
        }
        this.advanceAfterBlockEnd(tag.value);
        return node2;
      };
      _proto.parseIf = function parseIf() {
        var tag = this.peekToken();
        var node2;
        if (this.skipSymbol("if") || this.skipSymbol("elif") || this.skipSymbol("elseif")) {
          node2 = new nodes.If(tag.lineno, tag.colno);
        } else if (this.skipSymbol("ifAsync")) {
          node2 = new nodes.IfAsync(tag.lineno, tag.colno);
        } else {
          this.fail("parseIf: expected if, elif, or elseif", tag.lineno, tag.colno);
        }
        node2.cond = this.parseExpression();
        this.advanceAfterBlockEnd(tag.value);
        node2.body = this.parseUntilBlocks("elif", "elseif", "else", "endif");
        var tok = this.peekToken();
        switch (tok && tok.value) {
          case "elseif":
          case "elif":
            node2.else_ = this.parseIf();
            break;
          case "else":
            this.advanceAfterBlockEnd();
            node2.else_ = this.parseUntilBlocks("endif");
            this.advanceAfterBlockEnd();
            break;
          case "endif":
            node2.else_ = null;
            this.advanceAfterBlockEnd();
            break;
          default:
            this.fail("parseIf: expected elif, else, or endif, got end of file");
        }
        return node2;
      };
      _proto.parseSet = function parseSet() {
        var tag = this.peekToken();
        if (!this.skipSymbol("set")) {
          this.fail("parseSet: expected set", tag.lineno, tag.colno);
        }
        var node2 = new nodes.Set(tag.lineno, tag.colno, []);
        var target;
        while (target = this.parsePrimary()) {
          node2.targets.push(target);
          if (!this.skip(lexer3.TOKEN_COMMA)) {
            break;
          }
        }
        if (!this.skipValue(lexer3.TOKEN_OPERATOR, "=")) {
          if (!this.skip(lexer3.TOKEN_BLOCK_END)) {
            this.fail("parseSet: expected = or block end in set tag", tag.lineno, tag.colno);
          } else {
            node2.body = new nodes.Capture(tag.lineno, tag.colno, this.parseUntilBlocks("endset"));
            node2.value = null;
            this.advanceAfterBlockEnd();
          }
        } else {
          node2.value = this.parseExpression();
          this.advanceAfterBlockEnd(tag.value);
        }
        return node2;
      };
      _proto.parseSwitch = function parseSwitch() {
        var switchStart = "switch";
        var switchEnd = "endswitch";
        var caseStart = "case";
        var caseDefault = "default";
        var tag = this.peekToken();
        if (!this.skipSymbol(switchStart) && !this.skipSymbol(caseStart) && !this.skipSymbol(caseDefault)) {
          this.fail('parseSwitch: expected "switch," "case" or "default"', tag.lineno, tag.colno);
        }
        var expr = this.parseExpression();
        this.advanceAfterBlockEnd(switchStart);
        this.parseUntilBlocks(caseStart, caseDefault, switchEnd);
        var tok = this.peekToken();
        var cases = [];
        var defaultCase;
        do {
          this.skipSymbol(caseStart);
          var cond = this.parseExpression();
          this.advanceAfterBlockEnd(switchStart);
          var body = this.parseUntilBlocks(caseStart, caseDefault, switchEnd);
          cases.push(new nodes.Case(tok.line, tok.col, cond, body));
          tok = this.peekToken();
        } while (tok && tok.value === caseStart);
        switch (tok.value) {
          case caseDefault:
            this.advanceAfterBlockEnd();
            defaultCase = this.parseUntilBlocks(switchEnd);
            this.advanceAfterBlockEnd();
            break;
          case switchEnd:
            this.advanceAfterBlockEnd();
            break;
          default:
            this.fail('parseSwitch: expected "case," "default" or "endswitch," got EOF.');
        }
        return new nodes.Switch(tag.lineno, tag.colno, expr, cases, defaultCase);
      };
      _proto.parseStatement = function parseStatement() {
        var tok = this.peekToken();
        var node2;
        if (tok.type !== lexer3.TOKEN_SYMBOL) {
          this.fail("tag name expected", tok.lineno, tok.colno);
        }
        if (this.breakOnBlocks && lib.indexOf(this.breakOnBlocks, tok.value) !== -1) {
          return null;
        }
        switch (tok.value) {
          case "raw":
            return this.parseRaw();
          case "verbatim":
            return this.parseRaw("verbatim");
          case "if":
          case "ifAsync":
            return this.parseIf();
          case "for":
          case "asyncEach":
          case "asyncAll":
            return this.parseFor();
          case "block":
            return this.parseBlock();
          case "extends":
            return this.parseExtends();
          case "include":
            return this.parseInclude();
          case "set":
            return this.parseSet();
          case "macro":
            return this.parseMacro();
          case "call":
            return this.parseCall();
          case "import":
            return this.parseImport();
          case "from":
            return this.parseFrom();
          case "filter":
            return this.parseFilterStatement();
          case "switch":
            return this.parseSwitch();
          default:
            if (this.extensions.length) {
              for (var i = 0; i < this.extensions.length; i++) {
                var ext = this.extensions[i];
                if (lib.indexOf(ext.tags || [], tok.value) !== -1) {
                  return ext.parse(this, nodes, lexer3);
                }
              }
            }
            this.fail("unknown block tag: " + tok.value, tok.lineno, tok.colno);
        }
        return node2;
      };
      _proto.parseRaw = function parseRaw(tagName) {
        tagName = tagName || "raw";
        var endTagName = "end" + tagName;
        var rawBlockRegex = new RegExp("([\\s\\S]*?){%\\s*(" + tagName + "|" + endTagName + ")\\s*(?=%})%}");
        var rawLevel = 1;
        var str = "";
        var matches = null;
        var begun = this.advanceAfterBlockEnd();
        while ((matches = this.tokens._extractRegex(rawBlockRegex)) && rawLevel > 0) {
          var all = matches[0];
          var pre = matches[1];
          var blockName = matches[2];
          if (blockName === tagName) {
            rawLevel += 1;
          } else if (blockName === endTagName) {
            rawLevel -= 1;
          }
          if (rawLevel === 0) {
            str += pre;
            this.tokens.backN(all.length - pre.length);
          } else {
            str += all;
          }
        }
        return new nodes.Output(begun.lineno, begun.colno, [new nodes.TemplateData(begun.lineno, begun.colno, str)]);
      };
      _proto.parsePostfix = function parsePostfix(node2) {
        var lookup;
        var tok = this.peekToken();
        while (tok) {
          if (tok.type === lexer3.TOKEN_LEFT_PAREN) {
            node2 = new nodes.FunCall(tok.lineno, tok.colno, node2, this.parseSignature());
          } else if (tok.type === lexer3.TOKEN_LEFT_BRACKET) {
            lookup = this.parseAggregate();
            if (lookup.children.length > 1) {
              this.fail("invalid index");
            }
            node2 = new nodes.LookupVal(tok.lineno, tok.colno, node2, lookup.children[0]);
          } else if (tok.type === lexer3.TOKEN_OPERATOR && tok.value === ".") {
            this.nextToken();
            var val = this.nextToken();
            if (val.type !== lexer3.TOKEN_SYMBOL) {
              this.fail("expected name as lookup value, got " + val.value, val.lineno, val.colno);
            }
            lookup = new nodes.Literal(val.lineno, val.colno, val.value);
            node2 = new nodes.LookupVal(tok.lineno, tok.colno, node2, lookup);
          } else {
            break;
          }
          tok = this.peekToken();
        }
        return node2;
      };
      _proto.parseExpression = function parseExpression() {
        var node2 = this.parseInlineIf();
        return node2;
      };
      _proto.parseInlineIf = function parseInlineIf() {
        var node2 = this.parseOr();
        if (this.skipSymbol("if")) {
          var condNode = this.parseOr();
          var bodyNode = node2;
          node2 = new nodes.InlineIf(node2.lineno, node2.colno);
          node2.body = bodyNode;
          node2.cond = condNode;
          if (this.skipSymbol("else")) {
            node2.else_ = this.parseOr();
          } else {
            node2.else_ = null;
          }
        }
        return node2;
      };
      _proto.parseOr = function parseOr() {
        var node2 = this.parseAnd();
        while (this.skipSymbol("or")) {
          var node22 = this.parseAnd();
          node2 = new nodes.Or(node2.lineno, node2.colno, node2, node22);
        }
        return node2;
      };
      _proto.parseAnd = function parseAnd() {
        var node2 = this.parseNot();
        while (this.skipSymbol("and")) {
          var node22 = this.parseNot();
          node2 = new nodes.And(node2.lineno, node2.colno, node2, node22);
        }
        return node2;
      };
      _proto.parseNot = function parseNot() {
        var tok = this.peekToken();
        if (this.skipSymbol("not")) {
          return new nodes.Not(tok.lineno, tok.colno, this.parseNot());
        }
        return this.parseIn();
      };
      _proto.parseIn = function parseIn() {
        var node2 = this.parseIs();
        while (1) {
          var tok = this.nextToken();
          if (!tok) {
            break;
          }
          var invert = tok.type === lexer3.TOKEN_SYMBOL && tok.value === "not";
          if (!invert) {
            this.pushToken(tok);
          }
          if (this.skipSymbol("in")) {
            var node22 = this.parseIs();
            node2 = new nodes.In(node2.lineno, node2.colno, node2, node22);
            if (invert) {
              node2 = new nodes.Not(node2.lineno, node2.colno, node2);
            }
          } else {
            if (invert) {
              this.pushToken(tok);
            }
            break;
          }
        }
        return node2;
      };
      _proto.parseIs = function parseIs() {
        var node2 = this.parseCompare();
        if (this.skipSymbol("is")) {
          var not = this.skipSymbol("not");
          var node22 = this.parseCompare();
          node2 = new nodes.Is(node2.lineno, node2.colno, node2, node22);
          if (not) {
            node2 = new nodes.Not(node2.lineno, node2.colno, node2);
          }
        }
        return node2;
      };
      _proto.parseCompare = function parseCompare() {
        var compareOps = ["==", "===", "!=", "!==", "<", ">", "<=", ">="];
        var expr = this.parseConcat();
        var ops = [];
        while (1) {
          var tok = this.nextToken();
          if (!tok) {
            break;
          } else if (compareOps.indexOf(tok.value) !== -1) {
            ops.push(new nodes.CompareOperand(tok.lineno, tok.colno, this.parseConcat(), tok.value));
          } else {
            this.pushToken(tok);
            break;
          }
        }
        if (ops.length) {
          return new nodes.Compare(ops[0].lineno, ops[0].colno, expr, ops);
        } else {
          return expr;
        }
      };
      _proto.parseConcat = function parseConcat() {
        var node2 = this.parseAdd();
        while (this.skipValue(lexer3.TOKEN_TILDE, "~")) {
          var node22 = this.parseAdd();
          node2 = new nodes.Concat(node2.lineno, node2.colno, node2, node22);
        }
        return node2;
      };
      _proto.parseAdd = function parseAdd() {
        var node2 = this.parseSub();
        while (this.skipValue(lexer3.TOKEN_OPERATOR, "+")) {
          var node22 = this.parseSub();
          node2 = new nodes.Add(node2.lineno, node2.colno, node2, node22);
        }
        return node2;
      };
      _proto.parseSub = function parseSub() {
        var node2 = this.parseMul();
        while (this.skipValue(lexer3.TOKEN_OPERATOR, "-")) {
          var node22 = this.parseMul();
          node2 = new nodes.Sub(node2.lineno, node2.colno, node2, node22);
        }
        return node2;
      };
      _proto.parseMul = function parseMul() {
        var node2 = this.parseDiv();
        while (this.skipValue(lexer3.TOKEN_OPERATOR, "*")) {
          var node22 = this.parseDiv();
          node2 = new nodes.Mul(node2.lineno, node2.colno, node2, node22);
        }
        return node2;
      };
      _proto.parseDiv = function parseDiv() {
        var node2 = this.parseFloorDiv();
        while (this.skipValue(lexer3.TOKEN_OPERATOR, "/")) {
          var node22 = this.parseFloorDiv();
          node2 = new nodes.Div(node2.lineno, node2.colno, node2, node22);
        }
        return node2;
      };
      _proto.parseFloorDiv = function parseFloorDiv() {
        var node2 = this.parseMod();
        while (this.skipValue(lexer3.TOKEN_OPERATOR, "//")) {
          var node22 = this.parseMod();
          node2 = new nodes.FloorDiv(node2.lineno, node2.colno, node2, node22);
        }
        return node2;
      };
      _proto.parseMod = function parseMod() {
        var node2 = this.parsePow();
        while (this.skipValue(lexer3.TOKEN_OPERATOR, "%")) {
          var node22 = this.parsePow();
          node2 = new nodes.Mod(node2.lineno, node2.colno, node2, node22);
        }
        return node2;
      };
      _proto.parsePow = function parsePow() {
        var node2 = this.parseUnary();
        while (this.skipValue(lexer3.TOKEN_OPERATOR, "**")) {
          var node22 = this.parseUnary();
          node2 = new nodes.Pow(node2.lineno, node2.colno, node2, node22);
        }
        return node2;
      };
      _proto.parseUnary = function parseUnary(noFilters) {
        var tok = this.peekToken();
        var node2;
        if (this.skipValue(lexer3.TOKEN_OPERATOR, "-")) {
          node2 = new nodes.Neg(tok.lineno, tok.colno, this.parseUnary(true));
        } else if (this.skipValue(lexer3.TOKEN_OPERATOR, "+")) {
          node2 = new nodes.Pos(tok.lineno, tok.colno, this.parseUnary(true));
        } else {
          node2 = this.parsePrimary();
        }
        if (!noFilters) {
          node2 = this.parseFilter(node2);
        }
        return node2;
      };
      _proto.parsePrimary = function parsePrimary(noPostfix) {
        var tok = this.nextToken();
        var val;
        var node2 = null;
        if (!tok) {
          this.fail("expected expression, got end of file");
        } else if (tok.type === lexer3.TOKEN_STRING) {
          val = tok.value;
        } else if (tok.type === lexer3.TOKEN_INT) {
          val = parseInt(tok.value, 10);
        } else if (tok.type === lexer3.TOKEN_FLOAT) {
          val = parseFloat(tok.value);
        } else if (tok.type === lexer3.TOKEN_BOOLEAN) {
          if (tok.value === "true") {
            val = true;
          } else if (tok.value === "false") {
            val = false;
          } else {
            this.fail("invalid boolean: " + tok.value, tok.lineno, tok.colno);
          }
        } else if (tok.type === lexer3.TOKEN_NONE) {
          val = null;
        } else if (tok.type === lexer3.TOKEN_REGEX) {
          val = new RegExp(tok.value.body, tok.value.flags);
        }
        if (val !== void 0) {
          node2 = new nodes.Literal(tok.lineno, tok.colno, val);
        } else if (tok.type === lexer3.TOKEN_SYMBOL) {
          node2 = new nodes.Symbol(tok.lineno, tok.colno, tok.value);
        } else {
          this.pushToken(tok);
          node2 = this.parseAggregate();
        }
        if (!noPostfix) {
          node2 = this.parsePostfix(node2);
        }
        if (node2) {
          return node2;
        } else {
          throw this.error("unexpected token: " + tok.value, tok.lineno, tok.colno);
        }
      };
      _proto.parseFilterName = function parseFilterName() {
        var tok = this.expect(lexer3.TOKEN_SYMBOL);
        var name = tok.value;
        while (this.skipValue(lexer3.TOKEN_OPERATOR, ".")) {
          name += "." + this.expect(lexer3.TOKEN_SYMBOL).value;
        }
        return new nodes.Symbol(tok.lineno, tok.colno, name);
      };
      _proto.parseFilterArgs = function parseFilterArgs(node2) {
        if (this.peekToken().type === lexer3.TOKEN_LEFT_PAREN) {
          var call = this.parsePostfix(node2);
          return call.args.children;
        }
        return [];
      };
      _proto.parseFilter = function parseFilter(node2) {
        while (this.skip(lexer3.TOKEN_PIPE)) {
          var name = this.parseFilterName();
          node2 = new nodes.Filter(name.lineno, name.colno, name, new nodes.NodeList(name.lineno, name.colno, [node2].concat(this.parseFilterArgs(node2))));
        }
        return node2;
      };
      _proto.parseFilterStatement = function parseFilterStatement() {
        var filterTok = this.peekToken();
        if (!this.skipSymbol("filter")) {
          this.fail("parseFilterStatement: expected filter");
        }
        var name = this.parseFilterName();
        var args = this.parseFilterArgs(name);
        this.advanceAfterBlockEnd(filterTok.value);
        var body = new nodes.Capture(name.lineno, name.colno, this.parseUntilBlocks("endfilter"));
        this.advanceAfterBlockEnd();
        var node2 = new nodes.Filter(name.lineno, name.colno, name, new nodes.NodeList(name.lineno, name.colno, [body].concat(args)));
        return new nodes.Output(name.lineno, name.colno, [node2]);
      };
      _proto.parseAggregate = function parseAggregate() {
        var tok = this.nextToken();
        var node2;
        switch (tok.type) {
          case lexer3.TOKEN_LEFT_PAREN:
            node2 = new nodes.Group(tok.lineno, tok.colno);
            break;
          case lexer3.TOKEN_LEFT_BRACKET:
            node2 = new nodes.Array(tok.lineno, tok.colno);
            break;
          case lexer3.TOKEN_LEFT_CURLY:
            node2 = new nodes.Dict(tok.lineno, tok.colno);
            break;
          default:
            return null;
        }
        while (1) {
          var type = this.peekToken().type;
          if (type === lexer3.TOKEN_RIGHT_PAREN || type === lexer3.TOKEN_RIGHT_BRACKET || type === lexer3.TOKEN_RIGHT_CURLY) {
            this.nextToken();
            break;
          }
          if (node2.children.length > 0) {
            if (!this.skip(lexer3.TOKEN_COMMA)) {
              this.fail("parseAggregate: expected comma after expression", tok.lineno, tok.colno);
            }
          }
          if (node2 instanceof nodes.Dict) {
            var key = this.parsePrimary();
            if (!this.skip(lexer3.TOKEN_COLON)) {
              this.fail("parseAggregate: expected colon after dict key", tok.lineno, tok.colno);
            }
            var value = this.parseExpression();
            node2.addChild(new nodes.Pair(key.lineno, key.colno, key, value));
          } else {
            var expr = this.parseExpression();
            node2.addChild(expr);
          }
        }
        return node2;
      };
      _proto.parseSignature = function parseSignature(tolerant, noParens) {
        var tok = this.peekToken();
        if (!noParens && tok.type !== lexer3.TOKEN_LEFT_PAREN) {
          if (tolerant) {
            return null;
          } else {
            this.fail("expected arguments", tok.lineno, tok.colno);
          }
        }
        if (tok.type === lexer3.TOKEN_LEFT_PAREN) {
          tok = this.nextToken();
        }
        var args = new nodes.NodeList(tok.lineno, tok.colno);
        var kwargs = new nodes.KeywordArgs(tok.lineno, tok.colno);
        var checkComma = false;
        while (1) {
          tok = this.peekToken();
          if (!noParens && tok.type === lexer3.TOKEN_RIGHT_PAREN) {
            this.nextToken();
            break;
          } else if (noParens && tok.type === lexer3.TOKEN_BLOCK_END) {
            break;
          }
          if (checkComma && !this.skip(lexer3.TOKEN_COMMA)) {
            this.fail("parseSignature: expected comma after expression", tok.lineno, tok.colno);
          } else {
            var arg = this.parseExpression();
            if (this.skipValue(lexer3.TOKEN_OPERATOR, "=")) {
              kwargs.addChild(new nodes.Pair(arg.lineno, arg.colno, arg, this.parseExpression()));
            } else {
              args.addChild(arg);
            }
          }
          checkComma = true;
        }
        if (kwargs.children.length) {
          args.addChild(kwargs);
        }
        return args;
      };
      _proto.parseUntilBlocks = function parseUntilBlocks() {
        var prev = this.breakOnBlocks;
        for (var _len = arguments.length, blockNames = new Array(_len), _key = 0; _key < _len; _key++) {
          blockNames[_key] = arguments[_key];
        }
        this.breakOnBlocks = blockNames;
        var ret = this.parse();
        this.breakOnBlocks = prev;
        return ret;
      };
      _proto.parseNodes = function parseNodes() {
        var tok;
        var buf = [];
        while (tok = this.nextToken()) {
          if (tok.type === lexer3.TOKEN_DATA) {
            var data = tok.value;
            var nextToken = this.peekToken();
            var nextVal = nextToken && nextToken.value;
            if (this.dropLeadingWhitespace) {
              data = data.replace(/^\s*/, "");
              this.dropLeadingWhitespace = false;
            }
            if (nextToken && (nextToken.type === lexer3.TOKEN_BLOCK_START && nextVal.charAt(nextVal.length - 1) === "-" || nextToken.type === lexer3.TOKEN_VARIABLE_START && nextVal.charAt(this.tokens.tags.VARIABLE_START.length) === "-" || nextToken.type === lexer3.TOKEN_COMMENT && nextVal.charAt(this.tokens.tags.COMMENT_START.length) === "-")) {
              data = data.replace(/\s*$/, "");
            }
            buf.push(new nodes.Output(tok.lineno, tok.colno, [new nodes.TemplateData(tok.lineno, tok.colno, data)]));
          } else if (tok.type === lexer3.TOKEN_BLOCK_START) {
            this.dropLeadingWhitespace = false;
            var n = this.parseStatement();
            if (!n) {
              break;
            }
            buf.push(n);
          } else if (tok.type === lexer3.TOKEN_VARIABLE_START) {
            var e = this.parseExpression();
            this.dropLeadingWhitespace = false;
            this.advanceAfterVariableEnd();
            buf.push(new nodes.Output(tok.lineno, tok.colno, [e]));
          } else if (tok.type === lexer3.TOKEN_COMMENT) {
            this.dropLeadingWhitespace = tok.value.charAt(tok.value.length - this.tokens.tags.COMMENT_END.length - 1) === "-";
          } else {
            this.fail("Unexpected token at top-level: " + tok.type, tok.lineno, tok.colno);
          }
        }
        return buf;
      };
      _proto.parse = function parse3() {
        return new nodes.NodeList(0, 0, this.parseNodes());
      };
      _proto.parseAsRoot = function parseAsRoot() {
        return new nodes.Root(0, 0, this.parseNodes());
      };
      return Parser2;
    })(Obj);
    module.exports = {
      parse: function parse3(src, extensions, opts) {
        var p = new Parser(lexer3.lex(src, opts));
        if (extensions !== void 0) {
          p.extensions = extensions;
        }
        return p.parseAsRoot();
      },
      Parser
    };
  }
});

// src/cluster/discover-nodes.ts
async function discoverNodes(config, files, options = {}) {
  if (config.topf !== void 0) {
    const nodes = await (await import("./read-topf-nodes-FVEMHXBH.mjs")).readTopfNodes(config.topf, files, options);
    return nodes instanceof UserError ? { nodes: [], ambiguous: [], problem: nodes } : { nodes, ambiguous: [] };
  }
  const found = /* @__PURE__ */ new Map();
  const ambiguous = /* @__PURE__ */ new Map();
  for (const layer of config.patches.filter((patch) => patch.path.includes("{node}"))) {
    const match = pathMatcher(layer.path, config);
    for (const path2 of await files.list(fixedFolder(layer.path), options)) {
      const entry = match(path2);
      if (entry === void 0) continue;
      const before = found.get(entry.name);
      if (before !== void 0 && before.layer === layer) {
        ambiguous.set(entry.name, (ambiguous.get(entry.name) ?? /* @__PURE__ */ new Set([before.path])).add(path2));
      }
      if (before === void 0 || before.entry.role === void 0) found.set(entry.name, { entry, path: path2, layer });
    }
  }
  return {
    nodes: [...found.values()].map(({ entry }) => entry).sort((a, b) => compareNames(a.name, b.name)),
    ambiguous: [...ambiguous].map(([name, paths]) => ({ name, paths: [...paths] }))
  };
}
function fixedFolder(path2) {
  const fixed = path2.slice(0, path2.indexOf("{"));
  return fixed.slice(0, Math.max(0, fixed.lastIndexOf("/")));
}
function pathMatcher(path2, config) {
  const pattern = pathPattern(path2, config);
  const shared = [config.base, ...config.patches.map((patch) => patch.path)].filter((one) => !one.includes("{node}"));
  const others = [...shared, config.schematic ?? ""].map((one) => pathPattern(one, config));
  return (candidate) => {
    const groups = pattern.exec(candidate)?.groups;
    const name = groups?.["node"];
    if (name === void 0 || others.some((other) => other.test(candidate))) return void 0;
    if (/(^|[._-])schematic($|[._-])/.test(name)) return void 0;
    const role = roleNamed(groups?.["role"], config);
    return { name, ...role !== void 0 && { role }, variables: {} };
  };
}
function pathPattern(path2, config) {
  const roles = Object.values(config.roleNames).map(escapeRegExp).join("|");
  const groups = /* @__PURE__ */ new Map([
    ["{node}", "[A-Za-z0-9][A-Za-z0-9._-]*"],
    ["{role}", roles]
  ]);
  const source = path2.split(/(\{node\}|\{role\})/).map((part, index, parts) => {
    if (!groups.has(part)) return escapeRegExp(part);
    const name = part.slice(1, -1);
    return parts.indexOf(part) === index ? `(?<${name}>${groups.get(part)})` : `\\k<${name}>`;
  });
  return new RegExp(`^${source.join("")}$`);
}
function roleNamed(text2, config) {
  if (text2 === void 0) return void 0;
  return text2 === config.roleNames.controlplane ? "controlplane" : "worker";
}
function escapeRegExp(text2) {
  return text2.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}
async function clusterAt(cluster, files, options = {}) {
  if (!cluster.findsNodes) return cluster;
  const { nodes } = await discoverNodes(cluster.config, files, options);
  return { ...cluster, nodes };
}
var collator;
function compareNames(a, b) {
  collator ??= new Intl.Collator("en", { numeric: true });
  return collator.compare(a, b);
}
function nodeSources({ config, nodes }, name) {
  const entry = nodes.find((node2) => node2.name === name);
  return {
    ...config,
    ...entry?.schematic !== void 0 && { schematic: entry.schematic },
    variables: { ...config.variables, ...entry?.variables },
    fileName: entry?.fileName ?? name
  };
}
function layerPath(path2, node2, roleNames) {
  return path2.replaceAll("{node}", () => node2.name).replaceAll("{role}", () => roleNames[node2.role]);
}

// node_modules/smol-toml/dist/error.js
function getLineColFromPtr(string2, ptr) {
  let lines2 = string2.slice(0, ptr).split(/\r?\n/);
  return [lines2.length, lines2.pop().length + 1];
}
function makeCodeBlock(string2, line, column) {
  let lines2 = string2.split(/\r?\n/);
  let codeblock = "";
  let numberLen = (Math.log10(line + 1) | 0) + 1;
  for (let i = line - 1; i <= line + 1; i++) {
    let l = lines2[i - 1];
    if (!l)
      continue;
    codeblock += i.toString().padEnd(numberLen, " ");
    codeblock += ":  ";
    codeblock += l;
    codeblock += "\n";
    if (i === line) {
      codeblock += " ".repeat(numberLen + column + 2);
      codeblock += "^\n";
    }
  }
  return codeblock;
}
var TomlError = class _TomlError extends Error {
  line;
  column;
  codeblock;
  constructor(message, options) {
    const [line, column] = getLineColFromPtr(options.toml, options.ptr);
    const codeblock = makeCodeBlock(options.toml, line, column);
    super(`Invalid TOML document: ${message}

${codeblock}`, options);
    this.line = line;
    this.column = column;
    this.codeblock = codeblock;
  }
  /** @internal */
  static x(message, ctx, ptr) {
    throw new _TomlError(message, { toml: ctx.s, ptr: ptr ?? ctx.p });
  }
};

// node_modules/smol-toml/dist/primitive.js
function parseString(ctx) {
  let startPtr = ctx.p;
  let c = ctx.s.charCodeAt(ctx.p++);
  let first = c;
  let isLiteral = c === 39;
  let isMultiline = c === ctx.s.charCodeAt(ctx.p) && c === ctx.s.charCodeAt(ctx.p + 1);
  if (isMultiline) {
    if ((c = ctx.s.charCodeAt(ctx.p += 2)) === 10)
      ctx.p++;
    else if (c === 13 && ctx.s.charCodeAt(ctx.p + 1) === 10)
      ctx.p += 2;
  }
  let parsed = "";
  let sliceStart = ctx.p;
  let state = 0;
  for (; ctx.p < ctx.s.length; ctx.p++) {
    c = ctx.s.charCodeAt(ctx.p);
    if (isMultiline && (c === 10 || c === 13 && ctx.s.charCodeAt(ctx.p + 1) === 10)) {
      state = state && 3;
    } else if (c < 32 && c !== 9 || c === 127) {
      TomlError.x("control characters are not allowed in strings", ctx);
    } else if ((!state || state === 3) && c === first && (!isMultiline || ctx.s.charCodeAt(ctx.p + 1) === first && ctx.s.charCodeAt(ctx.p + 2) === first)) {
      if (isMultiline) {
        if (ctx.s.charCodeAt(ctx.p + 3) === first)
          ctx.p++;
        if (ctx.s.charCodeAt(ctx.p + 3) === first)
          ctx.p++;
      }
      if (!state) {
        let s = ctx.s.slice(sliceStart, ctx.p);
        parsed = parsed ? parsed + s : s;
      }
      ctx.p += isMultiline ? 3 : 1;
      return parsed;
    } else if (!state) {
      if (!isLiteral && c === 92) {
        parsed += ctx.s.slice(sliceStart, sliceStart = ctx.p);
        state = 1;
      }
    } else if (state === 1) {
      if (c === 120 || c === 117 || c === 85) {
        let errPtr = ctx.p++ - 1;
        let value = 0;
        let len = c === 120 ? 2 : c === 117 ? 4 : 8;
        for (let j = 0; j < len; j++, ctx.p++) {
          let hex = ctx.s.charCodeAt(ctx.p);
          let digit = (
            /* 0-9 */
            hex >= 48 && hex <= 57 ? hex - 48 : (
              /* A-F */
              hex >= 65 && hex <= 70 ? hex - 65 + 10 : (
                /* a-f */
                hex >= 97 && hex <= 102 ? hex - 97 + 10 : -1
              )
            )
          );
          if (digit < 0)
            TomlError.x("invalid non-hex character in unicode escape", ctx);
          value = value << 4 | digit;
        }
        if (value < 0 || value > 1114111 || value >= 55296 && value <= 57343) {
          TomlError.x("invalid unicode escape", ctx, errPtr);
        }
        parsed += String.fromCodePoint(value);
        sliceStart = ctx.p--;
        state = 0;
      } else if (isMultiline && (c === 32 || c === 9)) {
        state = 2;
      } else {
        if (c === 98)
          parsed += "\b";
        else if (c === 116)
          parsed += "	";
        else if (c === 110)
          parsed += "\n";
        else if (c === 102)
          parsed += "\f";
        else if (c === 114)
          parsed += "\r";
        else if (c === 101)
          parsed += "\x1B";
        else if (c === 34)
          parsed += '"';
        else if (c === 92)
          parsed += "\\";
        else
          TomlError.x("unrecognised escape sequence", ctx);
        sliceStart = ctx.p + 1;
        state = 0;
      }
    } else if (c !== 32 && c !== 9) {
      if (state === 2)
        TomlError.x("invalid escape: only line-ending whitespace may be escaped", ctx, sliceStart);
      state = !isLiteral && c === 92 ? 1 : 0;
      sliceStart = ctx.p;
    }
  }
  TomlError.x("unfinished string", ctx, startPtr);
}

// node_modules/smol-toml/dist/date.js
var DATE_TIME_RE = /^(\d{4}-\d{2}-\d{2})?[Tt ]?(?:(\d{2}):\d{2}(?::\d{2}(?:\.\d+)?)?)?(Z|z|[-+]\d{2}:\d{2})?$/i;
var TomlDate = class _TomlDate extends Date {
  #hasDate = false;
  #hasTime = false;
  #offset = null;
  constructor(date, fasttype, unsafeDelim) {
    let hasDate = true;
    let hasTime = true;
    let offset = "Z";
    let c;
    if (typeof date === "string") {
      if (fasttype)
        prep: {
          if (fasttype < 3) {
            if (+date.slice(11, 13) > 23) {
              date = "";
              break prep;
            }
            if (fasttype === 2) {
              offset = null;
              date += "Z";
            } else if ((c = date.charCodeAt(date.length - 1)) !== 90 && c !== 122) {
              offset = date.slice(date.length - 6);
            }
            if (unsafeDelim)
              date = date.slice(0, 10) + "T" + date.slice(11);
          } else if (fasttype === 4) {
            date = +date.slice(0, 2) > 23 ? "" : `0000-01-01T${date}Z`;
          }
          hasDate = fasttype !== 4;
          hasTime = fasttype !== 3;
        }
      else {
        let match = date.match(DATE_TIME_RE);
        if (match) {
          if (!match[1]) {
            hasDate = false;
            date = `0000-01-01T${date}`;
          }
          hasTime = !!match[2];
          hasTime && date[10] === " " && (date = date.replace(" ", "T"));
          if (match[2] && +match[2] > 23) {
            date = "";
          } else {
            offset = match[3] || null;
            if (!offset && hasTime)
              date += "Z";
          }
        } else {
          date = "";
        }
      }
    }
    super(date);
    if (!isNaN(this.getTime())) {
      this.#hasDate = hasDate;
      this.#hasTime = hasTime;
      this.#offset = offset;
    }
  }
  isDateTime() {
    return this.#hasDate && this.#hasTime;
  }
  isLocal() {
    return !this.#hasDate || !this.#hasTime || !this.#offset;
  }
  isDate() {
    return this.#hasDate && !this.#hasTime;
  }
  isTime() {
    return this.#hasTime && !this.#hasDate;
  }
  isValid() {
    return this.#hasDate || this.#hasTime;
  }
  toISOString() {
    let iso = super.toISOString();
    if (this.isDate())
      return iso.slice(0, 10);
    if (this.isTime())
      return iso.slice(11, 23);
    if (this.#offset === null)
      return iso.slice(0, -1);
    if (this.#offset === "Z" || this.#offset === "z")
      return iso;
    let offset = +this.#offset.slice(1, 3) * 60 + +this.#offset.slice(4, 6);
    offset = this.#offset[0] === "-" ? offset : -offset;
    let offsetDate = new Date(this.getTime() - offset * 6e4);
    return offsetDate.toISOString().slice(0, -1) + this.#offset;
  }
  static wrapAsOffsetDateTime(jsDate, offset = "Z") {
    let date = new _TomlDate(jsDate);
    date.#offset = offset;
    return date;
  }
  static wrapAsLocalDateTime(jsDate) {
    let date = new _TomlDate(jsDate);
    date.#offset = null;
    return date;
  }
  static wrapAsLocalDate(jsDate) {
    let date = new _TomlDate(jsDate);
    date.#hasTime = false;
    date.#offset = null;
    return date;
  }
  static wrapAsLocalTime(jsDate) {
    let date = new _TomlDate(jsDate);
    date.#hasDate = false;
    date.#offset = null;
    return date;
  }
};

// node_modules/smol-toml/dist/extract.js
function isDigit(char, base = 10) {
  return base === 16 ? char > 47 && char < 58 || char > 64 && char < 71 || char > 96 && char < 103 : char > 47 && char < 48 + base;
}
function isEndOfValue(char, delim) {
  return char === 32 || char === 9 || char === 10 || char === 13 || // Structure end or next value delimiter
  delim && (char === delim || char === 44) || // Comment
  char === 35;
}
function extractValue(ctx, end) {
  let errPtr = ctx.p;
  let c = ctx.s.charCodeAt(ctx.p);
  if (c === 91 || c === 123) {
    ctx.d-- || TomlError.x("document contains excessively nested structures. aborting.", ctx);
    let value = c === 91 ? parseArray(ctx) : parseInlineTable(ctx);
    ctx.d++;
    return value;
  }
  if (c === 34 || c === 39) {
    return parseString(ctx);
  }
  if (c === 116) {
    if (ctx.s.charCodeAt(++ctx.p) !== 114 || ctx.s.charCodeAt(++ctx.p) !== 117 || ctx.s.charCodeAt(++ctx.p) !== 101)
      TomlError.x("invalid value", ctx, errPtr);
    return ctx.p++, true;
  }
  if (c === 102) {
    if (ctx.s.charCodeAt(++ctx.p) !== 97 || ctx.s.charCodeAt(++ctx.p) !== 108 || ctx.s.charCodeAt(++ctx.p) !== 115 || ctx.s.charCodeAt(++ctx.p) !== 101)
      TomlError.x("invalid value", ctx, errPtr);
    return ctx.p++, false;
  }
  if (c === 43 || c === 45) {
    return parseNumber(ctx, ctx.p, ctx.s.charCodeAt(++ctx.p), 44 - c, end);
  }
  if (ctx.s.charCodeAt(ctx.p + 4) === 45 && ctx.s.charCodeAt(ctx.p + 7) === 45) {
    return parseDate(ctx, c, end);
  }
  if (ctx.s.charCodeAt(ctx.p + 2) === 58) {
    return parseTime(ctx, c, end);
  }
  return parseNumber(ctx, ctx.p, c, 0, end);
}
function parseNumber(ctx, startPtr, startChr, sign, endChr) {
  let c = startChr;
  let state = 0;
  let hasUnderscores = false;
  if (c === 105) {
    if (ctx.s.charCodeAt(++ctx.p) !== 110 || ctx.s.charCodeAt(++ctx.p) !== 102)
      TomlError.x("invalid value", ctx, startPtr);
    return ctx.p++, (sign || 1) / 0;
  }
  if (c === 110) {
    if (ctx.s.charCodeAt(++ctx.p) !== 97 || ctx.s.charCodeAt(++ctx.p) !== 110)
      TomlError.x("invalid value", ctx, startPtr);
    return ctx.p++, NaN;
  }
  if (c === 48) {
    if (++ctx.p >= ctx.s.length || isEndOfValue(c = ctx.s.charCodeAt(ctx.p), endChr))
      return ctx.bi === true ? 0n : 0;
    if (!sign) {
      if (c === 120)
        return parseIntegerBaseN(ctx, startPtr, 16, endChr);
      else if (c === 98)
        return parseIntegerBaseN(ctx, startPtr, 2, endChr);
      else if (c === 111)
        return parseIntegerBaseN(ctx, startPtr, 8, endChr);
    }
    if (c === 46)
      state = 2;
    else if (c === 101 || c === 69)
      state = 4;
    else
      TomlError.x("illegal leading zero", ctx, startPtr);
  } else if (!isDigit(c))
    TomlError.x("invalid value", ctx, startPtr);
  while (++ctx.p < ctx.s.length && (c = ctx.s.charCodeAt(ctx.p), !isEndOfValue(c, endChr))) {
    if (!state)
      state = 1;
    if (c === 95) {
      if (!(state & 1))
        TomlError.x("illegal underscore", ctx);
      state += 11;
      hasUnderscores = true;
    } else if (state === 1 && c === 46)
      state = 2;
    else if ((state === 1 || state === 3) && (c === 101 || c === 69))
      state = 4;
    else if (state === 4 && (c === 43 || c === 45)) {
      state = 6;
    } else if (!isDigit(c))
      TomlError.x(`illegal character in numeric literal`, ctx);
    else if (state > 9)
      state -= 11;
    else if (!(state & 1))
      state++;
  }
  if (!state) {
    let val = (startChr - 48) * (sign || 1);
    return ctx.bi === true ? BigInt(val) : val;
  }
  if (!(state & 1))
    TomlError.x("unfinished numeric value", ctx, startPtr);
  let str = ctx.s.slice(startPtr, ctx.p);
  if (hasUnderscores)
    str = str.replaceAll("_", "");
  return state > 1 ? parseFloat(str) : parseInteger(ctx, str, 10, startPtr);
}
function parseIntegerBaseN(ctx, startPtr, base, endChr) {
  let c, underscore = 1;
  while (++ctx.p < ctx.s.length && (c = ctx.s.charCodeAt(ctx.p), !isEndOfValue(c, endChr))) {
    if (c === 95) {
      if (underscore & 1)
        TomlError.x("illegal underscore", ctx);
      underscore = 3;
    } else if (!isDigit(c, base))
      TomlError.x(`illegal character in numeric literal`, ctx);
    else if (underscore & 1)
      underscore--;
  }
  if (underscore & 1)
    TomlError.x("unfinished numeric value", ctx);
  let str = ctx.s.slice(startPtr + 2, ctx.p);
  if (underscore)
    str = str.replaceAll("_", "");
  return parseInteger(ctx, str, base, startPtr);
}
function parseInteger(ctx, str, base, startPtr) {
  if (ctx.bi !== true)
    int: {
      let val = parseInt(str, base);
      if (!Number.isSafeInteger(val)) {
        if (ctx.bi)
          break int;
        TomlError.x("integer value cannot be represented losslessly", ctx, startPtr);
      }
      return val;
    }
  return base === 10 ? BigInt(str) : BigInt((base === 2 ? "0b" : base === 8 ? "0o" : "0x") + str);
}
function parseDate(ctx, c, endChr) {
  let startPtr = ctx.p++, unsafeSeparator;
  if (!isDigit(c) || !isDigit(ctx.s.charCodeAt(ctx.p++)) || !isDigit(ctx.s.charCodeAt(ctx.p++)) || !isDigit(ctx.s.charCodeAt(ctx.p++))) {
    return parseNumber(ctx, ctx.p = startPtr, c, 0, endChr);
  }
  ctx.p += 5;
  if (!isDigit(ctx.s.charCodeAt(ctx.p++)))
    TomlError.x("invalid date-time: date part is malformed", ctx, startPtr);
  if (ctx.p >= ctx.s.length || ((c = ctx.s.charCodeAt(ctx.p)) !== 32 || (unsafeSeparator = true, !isDigit(ctx.s.charCodeAt(ctx.p + 1)))) && c !== 84 && c !== 116) {
    let t2 = ctx.s.slice(startPtr, ctx.p);
    return readDate(ctx, t2, 3, false, startPtr);
  }
  if (ctx.s.charCodeAt(ctx.p += 3) !== 58)
    TomlError.x("invalid date-time: time part is malformed", ctx, startPtr);
  if (ctx.s.charCodeAt(ctx.p += 3) === 58)
    ctx.p += 3;
  if (ctx.s.charCodeAt(ctx.p) === 46)
    while (isDigit(ctx.s.charCodeAt(++ctx.p)))
      ;
  if (c = ctx.s.charCodeAt(ctx.p)) {
    if (c === 90 || c === 122) {
      let t2 = ctx.s.slice(startPtr, ++ctx.p);
      return readDate(ctx, t2, 1, unsafeSeparator, startPtr, "[+00:00]");
    }
    if (c === 43 || c === 45) {
      let t2 = ctx.s.slice(startPtr, ctx.p += 6);
      return readDate(ctx, t2, 1, unsafeSeparator, startPtr, !ctx.ld && "[" + ctx.s.slice(ctx.p - 6, ctx.p) + "]");
    }
  }
  let t = ctx.s.slice(startPtr, ctx.p);
  return readDate(ctx, t, 2, unsafeSeparator, startPtr);
}
function parseTime(ctx, c, endChr) {
  let start = ctx.p;
  if (!isDigit(c) || !isDigit(ctx.s.charCodeAt(++ctx.p))) {
    return parseNumber(ctx, --ctx.p, c, 0, endChr);
  }
  if (ctx.s.charCodeAt(ctx.p += 4) === 58)
    ctx.p += 3;
  if (ctx.s.charCodeAt(ctx.p) === 46)
    while (isDigit(ctx.s.charCodeAt(++ctx.p)))
      ;
  let t = ctx.s.slice(start, ctx.p);
  return readDate(ctx, t, 4, false, start);
}
function readDate(ctx, str, type, unsafeDelim, errPtr, temporalSuffix) {
  if (ctx.ld) {
    let date = new TomlDate(str, type, unsafeDelim);
    if (!date.isValid())
      TomlError.x("invalid date", ctx, errPtr);
    return date;
  }
  try {
    if (temporalSuffix)
      str += temporalSuffix;
    switch (type) {
      case 1:
        return Temporal.ZonedDateTime.from(str);
      case 2:
        return Temporal.PlainDateTime.from(str);
      case 3:
        return Temporal.PlainDate.from(str);
      case 4:
        return Temporal.PlainTime.from(str);
    }
  } catch (e) {
    TomlError.x(e instanceof Error ? e.message : "" + e, ctx, errPtr);
  }
}

// node_modules/smol-toml/dist/util.js
function skipComment(ctx) {
  for (; ctx.p < ctx.s.length; ctx.p++) {
    let c = ctx.s.charCodeAt(ctx.p);
    if (c === 10)
      break;
    if (c === 13 && ctx.s.charCodeAt(ctx.p + 1) === 10) {
      ctx.p++;
      break;
    }
    if (c < 32 && c !== 9 || c === 127) {
      TomlError.x("control characters are not allowed in comments", ctx);
    }
  }
}
function skipVoid(ctx, banNewLines, banComments) {
  let c;
  while (ctx.p < ctx.s.length) {
    while (ctx.p < ctx.s.length && ((c = ctx.s.charCodeAt(ctx.p)) === 32 || c === 9 || !banNewLines && (c === 10 || c === 13 && ctx.s.charCodeAt(ctx.p + 1) === 10)))
      ctx.p++;
    if (banComments || c !== 35)
      break;
    skipComment(ctx);
  }
}

// node_modules/smol-toml/dist/struct.js
function parseKey(ctx, end = 61) {
  let startPtr;
  let state = 0;
  let parsed = [];
  let sliceStart;
  let c = ctx.s.charCodeAt(startPtr = ctx.p);
  do {
    if (c === end) {
      if (!state)
        TomlError.x("unexpected end of key", ctx);
      if (state === 1)
        parsed.push(ctx.s.slice(sliceStart, ctx.p));
      return ctx.p++, parsed;
    } else if (c === 46) {
      if (!state)
        TomlError.x("illegal empty bare key", ctx);
      if (state === 1)
        parsed.push(ctx.s.slice(sliceStart, ctx.p));
      state = 0;
    } else if (!state && (c === 34 || c === 39)) {
      if (c === ctx.s.charCodeAt(ctx.p + 1) && c === ctx.s.charCodeAt(ctx.p + 2))
        TomlError.x("illegal quoted key: multiline strings are not allowed", ctx);
      parsed.push(parseString(ctx));
      state = 2;
      ctx.p--;
    } else if (c === 32 || c === 9) {
      if (state === 1) {
        parsed.push(ctx.s.slice(sliceStart, ctx.p));
        state = 2;
      }
    } else if (state === 2 || c < 48 && c !== 45 || c > 57 && c < 65 || c > 90 && c < 97 && c !== 95 || c > 122) {
      TomlError.x("illegal character in key", ctx);
    } else if (!state) {
      state = 1;
      sliceStart = ctx.p;
    }
  } while (c = ctx.s.charCodeAt(++ctx.p));
  TomlError.x("incomplete key-value: cannot find end of key", ctx, startPtr);
}
function parseInlineTable(ctx) {
  let startPtr = ctx.p++;
  let res = /* @__PURE__ */ Object.create(null);
  let seen = /* @__PURE__ */ new Set();
  let c;
  while (ctx.p < ctx.s.length) {
    skipVoid(ctx);
    if ((c = ctx.s.charCodeAt(ctx.p)) === 125) {
      ctx.p++;
      return res;
    }
    let k;
    let t = res;
    let hasOwn = false;
    let errPtr = ctx.p;
    let key = parseKey(ctx);
    for (let i = 0; i < key.length; i++) {
      if (i)
        t = hasOwn ? t[k] : t[k] = /* @__PURE__ */ Object.create(null);
      k = key[i];
      if ((hasOwn = Object.hasOwn(t, k)) && (typeof t[k] !== "object" || seen.has(t[k]))) {
        TomlError.x("trying to redefine an already defined value", ctx, errPtr);
      }
      let unsafe = k === "__proto__";
      if (ctx.uk && (unsafe || k === "constructor")) {
        t = ctx.uk !== 1 && TomlError.x("document contains an unsafe property", ctx, errPtr);
        break;
      }
      if (!hasOwn && unsafe) {
        Object.defineProperty(t, k, { enumerable: true, configurable: true, writable: true });
      }
    }
    if (hasOwn) {
      TomlError.x("trying to redefine an already defined value", ctx, errPtr);
    }
    skipVoid(ctx, true, true);
    let value = extractValue(
      ctx,
      125
      /* } */
    );
    if (t && typeof (t[k] = value) === "object")
      seen.add(value);
    skipVoid(ctx);
    if ((c = ctx.s.charCodeAt(ctx.p++)) === 125) {
      return res;
    }
    if (c !== 44)
      TomlError.x("expected comma or end of structure", ctx, ctx.p - 1);
  }
  TomlError.x("unfinished table", ctx, startPtr);
}
function parseArray(ctx) {
  let startPtr = ctx.p++;
  let res = [];
  let c;
  while (ctx.p < ctx.s.length) {
    skipVoid(ctx);
    if ((c = ctx.s.charCodeAt(ctx.p)) === 93) {
      ctx.p++;
      return res;
    }
    res.push(extractValue(
      ctx,
      93
      /* ] */
    ));
    skipVoid(ctx);
    if ((c = ctx.s.charCodeAt(ctx.p++)) === 93) {
      return res;
    }
    if (c !== 44)
      TomlError.x("expected comma or end of structure", ctx, ctx.p - 1);
  }
  TomlError.x("unfinished array", ctx, startPtr);
}

// node_modules/smol-toml/dist/parse.js
function peekTable(ctx, key, table2, meta, type) {
  let t = table2;
  let m = meta;
  let k;
  let hasOwn = false;
  let state;
  for (let i = 0; i < key.length; i++) {
    if (i) {
      t = hasOwn ? t[k] : t[k] = /* @__PURE__ */ Object.create(null);
      m = (state = m[k]).c;
      if (type === 0 && (state.t === 1 || state.t === 2)) {
        return null;
      }
      if (state.t === 2) {
        let l = t.length - 1;
        t = t[l];
        m = m[l].c;
      }
    }
    k = key[i];
    if ((hasOwn = Object.hasOwn(t, k)) && m[k]?.t === 0 && m[k]?.d) {
      return null;
    }
    if (!hasOwn) {
      let unsafe = k === "__proto__";
      if (ctx.uk && (unsafe || k === "constructor"))
        return false;
      if (unsafe) {
        Object.defineProperty(t, k, { enumerable: true, configurable: true, writable: true });
        Object.defineProperty(m, k, { enumerable: true, configurable: true, writable: true });
      }
      m[k] = {
        t: i < key.length - 1 && type === 2 ? 3 : type,
        d: false,
        i: 0,
        c: /* @__PURE__ */ Object.create(null)
      };
    }
  }
  state = m[k];
  if (state.t !== type && !(type === 1 && state.t === 3)) {
    return null;
  }
  if (type === 2) {
    if (!state.d) {
      state.d = true;
      t[k] = [];
    }
    t[k].push(t = /* @__PURE__ */ Object.create(null));
    state.c[state.i++] = state = { t: 1, d: false, i: 0, c: /* @__PURE__ */ Object.create(null) };
  }
  if (state.d) {
    return null;
  }
  state.d = true;
  if (type === 1) {
    t = hasOwn ? t[k] : t[k] = /* @__PURE__ */ Object.create(null);
  } else if (type === 0 && hasOwn) {
    return null;
  }
  return [k, t, state.c];
}
function validateTablePeek(ctx, peek, ptr) {
  if (peek === null || ctx.uk === 2)
    TomlError.x(peek === null ? "trying to redefine an already defined table or value" : "document contains an unsafe property", ctx, ptr);
}
function parse(toml, options = {}) {
  let ctx = {
    s: toml,
    p: 0,
    d: options.maxDepth ?? 1e3,
    bi: options.integersAsBigInt ?? false,
    ld: options.useLegacyDate ?? true,
    uk: options.unsafeKeyBehaviour === "throw" ? 2 : options.unsafeKeyBehaviour === "drop" ? 1 : 0
  };
  let res = /* @__PURE__ */ Object.create(null);
  let meta = /* @__PURE__ */ Object.create(null);
  let tmp;
  let skipping = false;
  let tbl = res;
  let m = meta;
  if (toml.charCodeAt(0) === 65279)
    ctx.p++;
  skipVoid(ctx);
  while (ctx.p < toml.length) {
    if (toml.charCodeAt(ctx.p) === 91) {
      let isTableArray = toml.charCodeAt(++ctx.p) === 91;
      tmp = ctx.p += +isTableArray;
      skipping = false;
      let k = parseKey(
        ctx,
        93
        /* ] */
      );
      if (isTableArray) {
        if (toml.charCodeAt(ctx.p) !== 93) {
          TomlError.x("expected end of table array declaration", ctx);
        }
        ctx.p++;
      }
      let p = peekTable(
        ctx,
        k,
        res,
        meta,
        isTableArray ? 2 : 1
        /* Type.EXPLICIT */
      );
      if (!p) {
        validateTablePeek(ctx, p, tmp);
        skipping = true;
      } else {
        m = p[2];
        tbl = p[1];
      }
    } else {
      tmp = ctx.p;
      let k = parseKey(ctx);
      let p = peekTable(
        ctx,
        k,
        tbl,
        m,
        0
        /* Type.DOTTED */
      );
      if (!p && !skipping)
        validateTablePeek(ctx, p, tmp);
      skipVoid(ctx, true, true);
      let v = extractValue(ctx, void 0);
      if (p && !skipping)
        p[1][p[0]] = v;
    }
    skipVoid(ctx, true);
    if (ctx.p < toml.length && (tmp = toml.charCodeAt(ctx.p)) !== 10 && (tmp !== 13 || toml.charCodeAt(ctx.p + 1) !== 10)) {
      TomlError.x("each key-value declaration must be followed by an end-of-line", ctx);
    }
    skipVoid(ctx);
  }
  return res;
}

// node_modules/smol-toml/dist/stringify.js
var HAS_WELLFORMED = !!"".isWellFormed;

// src/jinja/settings.ts
var path = ".minijinja.toml";
var location = { file: path };
var flag = optional(boolean("must be true or false"));
var text = string("must be a string");
var table = optional(record(text, text, "must be a table"));
var schema = looseObject({
  autoescape: optional(_enum(["auto", "html", "json", "none"], "must be auto, html, json or none")),
  newline: flag,
  include: flag,
  strict: flag,
  env: flag,
  "trim-blocks": flag,
  "lstrip-blocks": flag,
  "py-compat": flag,
  defines: table,
  format: optional(text),
  "expr-out": optional(text),
  fuel: optional(int("must be a whole number").check(_nonnegative("must not be negative"))),
  "safe-paths": optional(array(text, "must be a list")),
  syntax: table
});
var defaultSyntax = {
  "block-start": "{%",
  "block-end": "%}",
  "variable-start": "{{",
  "variable-end": "}}",
  "comment-start": "{#",
  "comment-end": "#}",
  "line-statement-prefix": "",
  "line-comment-prefix": ""
};
async function readTemplateSettings(files, options = {}) {
  const source = await files.read(path, options);
  const file = parseSettings(source ?? "");
  refuseCustomSyntax(file);
  return {
    autoescape: file.autoescape ?? "auto",
    newline: file.newline ?? true,
    include: file.include ?? true,
    strict: file.strict ?? false,
    trimBlocks: file["trim-blocks"] ?? false,
    lstripBlocks: file["lstrip-blocks"] ?? false,
    definitions: file.defines ?? {},
    notes: [...notesOn(file)].map((note2) => source === void 0 ? note2 : { ...note2, location })
  };
}
function autoescapeFor(name, { autoescape }) {
  if (autoescape !== "auto") return autoescape;
  const extension = name.replace(/\.j2$/, "").split(".").at(-1) ?? "";
  if (["htm", "html", "xml", "xhtml"].includes(extension)) return "html";
  return ["json", "json5", "yml", "yaml"].includes(extension) ? "json" : "none";
}
function parseSettings(source) {
  try {
    const result = safeParse(schema, parse(source));
    if (result.success) return result.data;
    throw invalid(result.error.issues.map((issue) => `${issue.path.join(".")} ${issue.message}`).join(", "));
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    throw invalid(error.message.replace(/\n.*/s, ""), { line: error.line, column: error.column });
  }
}
function invalid(problem, position = {}) {
  return new UserError(`Cannot read ${path}: ${problem}`, {
    code: "settings_invalid",
    location: { ...location, ...position }
  });
}
function refuseCustomSyntax({ syntax = {} }) {
  const name = Object.keys(syntax).find((key) => syntax[key] !== defaultSyntax[key]);
  if (name === void 0) return;
  const message = `Cannot use ${path}: custom delimiters (syntax.${name}) are not supported`;
  throw new UserError(message, { code: "template_unsupported", hint: "Use the default delimiters.", location });
}
function* notesOn(file) {
  for (const key of Object.keys(file).filter((name) => !Object.hasOwn(schema.shape, name))) {
    yield note("template_setting_unknown", `unknown key "${key}". minijinja-cli ignores it too`, "warning");
  }
  if (file.autoescape === void 0) {
    const message = "autoescape is not set, so values in *.yaml.j2 and *.json.j2 are written as JSON, with quotes";
    yield { ...note("template_autoescape_unset", message), hint: 'Set autoescape = "none" to get plain values.' };
  }
  if (file.env === false) yield note("template_env_ignored", "env = false is ignored. ENV has only declared variables");
  if (file["safe-paths"])
    yield note("template_safe_paths_ignored", "safe-paths is ignored. Includes always stay in the template folders");
  if (file.fuel) yield note("template_fuel_ignored", "fuel is ignored. Templates have fixed limits");
}
function note(code, message, severity = "info") {
  return { code, severity, message: `${path}: ${message}` };
}

// src/jinja/render.ts
var import_node_path = __toESM(require_node_path(), 1);

// src/jinja/template-error.ts
var TemplateError = class extends Error {
  code;
  hint;
  position;
  /** Where the error happened, then the includes that led there. */
  trace = [];
  constructor(message, hint, code = "template_invalid") {
    super(message);
    this.code = code;
    this.hint = hint;
  }
  /** The first call in each file wins, because it is the most precise. */
  at(position) {
    this.position ??= position;
    return this;
  }
  leaveFile(file) {
    const { lineno = 0, colno = 0 } = this.position ?? {};
    this.trace.push({ file, line: lineno + 1, column: colno + 1 });
    this.position = void 0;
    return this;
  }
  toUserError(file) {
    const { message, code, hint, trace } = this;
    const includes = trace.length > 1 ? ` (${trace.map(formatLocation).join(", included from ")})` : "";
    const location2 = trace[0] ?? { file };
    return new UserError(`Cannot render ${file}: ${message}${includes}`, { code, location: location2, ...hint && { hint } });
  }
};
function unsupported(feature, hint = "See docs/templates.md for what you can use.") {
  return new TemplateError(`${feature} is not supported`, hint, "template_unsupported");
}
function limitExceeded(message) {
  return new TemplateError(message, "Look for a runaway loop or a value that keeps growing.", "template_limit");
}

// src/jinja/text.ts
var whitespace = /[^\S\ufeff]|\x85/;
function trimStart(text2) {
  let start = 0;
  while (whitespace.test(text2.charAt(start))) start++;
  return text2.slice(start);
}
function trimEnd(text2) {
  let end = text2.length;
  while (whitespace.test(text2.charAt(end - 1))) end--;
  return text2.slice(0, end);
}
function trimLineEnd(text2) {
  let end = text2.length;
  while (whitespace.test(text2.charAt(end - 1)) && !"\r\n".includes(text2.charAt(end - 1))) end--;
  return text2.slice(0, end);
}
function withoutLastNewline(text2) {
  return text2.replace(/\n$/, "").replace(/\r$/, "");
}
function compareText(left, right) {
  let at = 0;
  while (at < left.length && left[at] === right[at]) at++;
  return (left.codePointAt(at) ?? -1) - (right.codePointAt(at) ?? -1);
}
function resolveEscapes(text2) {
  const resolved = text2.replace(/\\(u[\da-fA-F]{4}|x[\da-fA-F]{2}|[0-7]{1,3}|.)/gs, (sequence, body) => {
    if (/^([ux]|[4-7]..)$/.test(body)) throw new TemplateError(`invalid escape ${sequence} in a string`);
    if (/^[ux]/.test(body)) return String.fromCharCode(Number.parseInt(body.slice(1), 16));
    if (/^[0-7]/.test(body)) return String.fromCharCode(Number.parseInt(body, 8));
    if ("bfnrt".includes(body)) return JSON.parse(`"${sequence}"`);
    return `"'/\\`.includes(body) ? body : sequence;
  });
  if (!resolved.isWellFormed()) throw new TemplateError("invalid escape \\u in a string");
  return resolved;
}

// src/jinja/values.ts
var Omitted = class {
  isOmitted = true;
};
var SafeText = class {
  text;
  constructor(text2) {
    this.text = text2;
  }
};
var Namespace = class extends Map {
};
var Opaque = class {
  name;
  get;
  constructor(name, get = () => void 0) {
    this.name = name;
    this.get = get;
  }
};
var iterators = /* @__PURE__ */ new WeakSet();
function iterator(items) {
  iterators.add(items);
  return items;
}
var kinds = ["undefined", "none", "boolean", "number", "string", "list", "map", "iterator"];
function kindOf(value) {
  if (value instanceof Opaque) throw unsupported(`using the built-in "${value.name}" as a value`);
  if (isAbsent(value)) return value === null ? "none" : "undefined";
  if (isList(value)) return iterators.has(value) ? "iterator" : "list";
  if (isMap(value)) return "map";
  if (isNumber(value)) return "number";
  return typeof value === "boolean" ? "boolean" : "string";
}
var isUndefined = (value) => value === void 0 || value instanceof Omitted;
var isAbsent = (value) => value === null || isUndefined(value);
var isNumber = (value) => typeof value === "bigint" || typeof value === "number";
var isList = (value) => Array.isArray(value);
var isMap = (value) => value instanceof Map;
function isTrue(value) {
  if (isList(value)) return value.length > 0;
  if (isMap(value)) return value.size > 0;
  return !isUndefined(value) && (Boolean(textOf(value) ?? value) || Number.isNaN(value));
}
function textOf(value) {
  if (value instanceof SafeText) return value.text;
  return typeof value === "string" ? value : void 0;
}
function keepSafety(original, text2) {
  return original instanceof SafeText ? new SafeText(text2) : text2;
}
function integerOf(value) {
  if (typeof value === "bigint" || typeof value === "boolean") return BigInt(value);
  return typeof value === "number" && Number.isInteger(value) && Math.abs(value) < 2 ** 63 ? BigInt(value) : void 0;
}
function identityOf(key) {
  if (key instanceof Omitted) return void 0;
  return (typeof key === "number" ? integerOf(key) : textOf(key)) ?? key;
}
function entriesOf(map2) {
  return map2 instanceof Namespace ? [...map2].sort(([a], [b]) => compareText(asText(a), asText(b))) : [...map2];
}
function itemsOf(value) {
  if (isList(value)) return value;
  if (isMap(value)) return entriesOf(value).map(([key]) => key);
  return isAbsent(value) ? [] : [...textOf(value) ?? wrongType("a list, map or string", value)];
}
function wrongType(expected, value) {
  throw new TemplateError(`expected ${expected}, got ${kindOf(value)}`);
}
var asText = (value) => textOf(value) ?? wrongType("a string", value);
var asList = (value) => isList(value) ? value : wrongType("a list", value);
var asMap = (value) => isMap(value) ? value : wrongType("a map", value);
var asNumber = (value) => isNumber(value) ? value : wrongType("a number", value);
var asFloat = (value) => Number(typeof value === "boolean" ? value : asNumber(value));
var asBoolean = (value) => typeof value === "boolean" ? value : wrongType("a boolean", value);
function asIndex(value) {
  const index = Number(integerOf(value));
  return Math.abs(index) <= 2 ** 63 ? index : wrongType("an integer", value);
}
function asCount(value) {
  if (asIndex(value) < 0) throw new TemplateError("a count can't be negative");
  return asIndex(value);
}
var Float = class {
  value;
  constructor(value) {
    this.value = value;
  }
};
function toValues(names) {
  return new Map(Object.entries(names).map(([key, value]) => [key, toValue(value)]));
}
function toValue(value) {
  if (value instanceof Float) return value.value;
  if (typeof value === "number") return Number.isSafeInteger(value) ? BigInt(value) : value;
  if (typeof value !== "object" || value === null) return value;
  return Symbol.iterator in value ? value.map(toValue) : toValues(value);
}

// src/jinja/print.ts
function escapeValue(value, mode, meter) {
  if (mode === "none" || value instanceof SafeText) return display(value, meter);
  if (mode === "json") return toJson(value, meter);
  throw unsupported("HTML escaping", 'Set autoescape = "none" in .minijinja.toml.');
}
function display(value, meter) {
  return textOf(value) ?? (isUndefined(value) ? "" : inspect(value, meter));
}
function inspect(value, meter) {
  const print = (item) => inspect(item, meter);
  if (isList(value)) return `[${joinTexts(value.map(print), ", ", meter)}]`;
  if (isMap(value)) {
    const entries = entriesOf(value).map((entry) => entry.map(print).join(": "));
    return `{${joinTexts(entries, ", ", meter)}}`;
  }
  if (isAbsent(value)) return value === null ? "None" : "undefined";
  if (typeof value === "boolean") return value ? "True" : "False";
  return isNumber(value) ? printNumber(value) : quote(asText(value), meter);
}
function printNumber(value) {
  if (typeof value === "bigint") return String(value);
  if (!Number.isFinite(value)) return String(value).replace("Infinity", "inf");
  if (value === 0) return Object.is(value, -0) ? "-0.0" : "0.0";
  if (Math.abs(value) >= 1e-4 && Math.abs(value) < 1e16) return Number.isInteger(value) ? `${value}.0` : String(value);
  throw unsupported("printing a float outside the range 0.0001 to 1e16", "Write the number as a string.");
}
var needsEscape = String.raw`(?! )["\\\p{C}\p{Z}\p{Grapheme_Extend}]`;
function quote(text2, meter) {
  meter.allocate(text2.length);
  const escaped = text2.replace(new RegExp(needsEscape, "gu"), (character) => {
    if ('	\r\n"\\'.includes(character)) return JSON.stringify(character).slice(1, -1);
    return character === "\0" ? "\\0" : `\\u{${character.codePointAt(0)?.toString(16)}}`;
  });
  return `"${escaped}"`;
}
function toJson(value, meter, indent2, level = 0) {
  if (!isList(value) && !isMap(value)) return scalarJson(value, meter);
  const print = (item) => toJson(item, meter, indent2, level + 1);
  const colon = indent2 === void 0 ? ":" : ": ";
  const parts = isList(value) ? value.map(print) : entriesOf(value).map(([key, item]) => print(String(key)) + colon + print(item));
  meter.allocate((indent2 ?? 0) * (level + 1));
  const newline = (depth) => indent2 === void 0 || parts.length === 0 ? "" : `
${" ".repeat(indent2 * depth)}`;
  const content = newline(level + 1) + joinTexts(parts, `,${newline(level + 1)}`, meter) + newline(level);
  return isList(value) ? `[${content}]` : `{${content}}`;
}
function scalarJson(value, meter) {
  if (isAbsent(value)) return "null";
  if (isNumber(value)) return Number.isFinite(Number(value)) ? printNumber(value) : "null";
  const json = JSON.stringify(typeof value === "boolean" ? value : asText(value));
  meter.allocate(json.length);
  return json;
}
function joinTexts(parts, separator, meter) {
  meter.step(parts.length);
  meter.allocate(parts.reduce((sum2, part) => sum2 + part.length + separator.length, 0));
  return parts.join(separator);
}

// src/jinja/arguments.ts
var undefinedHint = "Set the variable, or add `| default('\u2026')`.";
var Arguments = class {
  context;
  meter;
  #positional;
  #keywords;
  constructor(context2, positional, keywords = /* @__PURE__ */ new Map()) {
    this.context = context2;
    this.meter = context2.meter;
    this.#positional = [...positional];
    this.#keywords = keywords;
  }
  passTo(filter, value) {
    for (const argument of [value, ...this.#positional]) this.meter.scan(textOf(argument));
    const result = filter(value, this);
    if (this.#positional.length > 0) throw new TemplateError("too many arguments");
    const [unknown] = this.#keywords.keys();
    if (unknown !== void 0) throw new TemplateError(`unknown keyword argument "${unknown}"`);
    return result;
  }
  required() {
    if (this.#positional.length === 0) throw new TemplateError("an argument is missing");
    return this.#positional.shift();
  }
  /** `none` counts as not given. */
  optional(convert) {
    const value = this.#positional.shift();
    return isAbsent(value) ? void 0 : convert(value);
  }
  keyword(name) {
    const value = this.#keywords.get(name);
    this.#keywords.delete(name);
    return isUndefined(value) ? void 0 : value;
  }
  flag(name) {
    return asBoolean(this.keyword(name) ?? false);
  }
  remainingKeywords() {
    return new Map([...this.#keywords.keys()].map((name) => [name, this.keyword(name)]));
  }
  /** As in minijinja, keyword arguments become one map at the end. */
  rest() {
    return this.#positional.splice(0).concat(this.#keywords.size > 0 ? [this.remainingKeywords()] : []);
  }
  defined(value) {
    if (this.context.strict && value === void 0) throw new TemplateError("undefined value", undefinedHint);
    return value;
  }
  text(value) {
    return display(this.defined(value), this.meter);
  }
  items(value) {
    return iterate(this.defined(value), this.meter);
  }
};
function iterate(value, meter) {
  const items = itemsOf(value);
  meter.step(items.length);
  meter.allocateItems(items.length);
  return items;
}

// src/jinja/limits.ts
var import_node_vm = __toESM(require_node_vm(), 1);
var defaultLimits = {
  /** Statements, expressions, loop iterations and comparisons. */
  steps: 2e6,
  outputLength: 4e6,
  /** Total length of all strings and lists built, including temporary ones. */
  allocated: 32e6,
  sourceLength: 1e6,
  /** Distinct included files. */
  includes: 64,
  includeDepth: 49,
  /** Stops work that the other limits miss. */
  tookMs: 5e3
};
var unitsPerItem = 8;
var unitsPerStep = 8;
var Meter = class {
  limits;
  #steps = 0;
  #allocated = 0;
  constructor(limits) {
    this.limits = limits;
  }
  step(count = 1) {
    this.#steps += count;
    if (this.#steps > this.limits.steps) throw limitExceeded(`the template takes more than ${this.limits.steps} steps`);
  }
  /** Call before reading a whole string. */
  scan(text2 = "") {
    this.step(Math.floor(text2.length / unitsPerStep));
  }
  /** Call before building a list. */
  allocateItems(count) {
    this.allocate(count * unitsPerItem);
  }
  /** Call before building a string. */
  allocate(length2) {
    const { outputLength, allocated } = this.limits;
    this.#allocated += length2;
    if (length2 > outputLength) throw limitExceeded(`a value is longer than ${outputLength} characters`);
    if (this.#allocated > allocated) throw limitExceeded(`the template builds more than ${allocated} characters`);
  }
};
function searchable(text2, part) {
  if ((text2.length - part.length) * part.length > 1e9) throw limitExceeded("a string is too long to search for");
  return part;
}
var context;
function createTimeLimit(limitMs) {
  let leftMs = limitMs;
  return (work) => {
    context ??= (0, import_node_vm.createContext)();
    const startedAt = performance.now();
    try {
      return (0, import_node_vm.runInContext)("work()", Object.assign(context, { work }), { timeout: Math.max(1, Math.ceil(leftMs)) });
    } catch (error) {
      if (Object(error).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
      throw limitExceeded(`the template takes longer than ${limitMs} ms`);
    } finally {
      leftMs -= performance.now() - startedAt;
    }
  };
}

// src/jinja/compare.ts
var comparisons = {
  "==": equals,
  "!=": (left, right, meter) => !equals(left, right, meter),
  "<": (left, right, meter) => compare(left, right, meter) < 0,
  "<=": (left, right, meter) => compare(left, right, meter) <= 0,
  ">": (left, right, meter) => compare(left, right, meter) > 0,
  ">=": (left, right, meter) => compare(left, right, meter) >= 0,
  in: isIn,
  "not in": (left, right, meter) => !isIn(left, right, meter)
};
function equals(left, right, meter) {
  meter.step();
  if (isList(left) && isList(right)) {
    return left.length === right.length && left.every((item, index) => equals(item, right[index], meter));
  }
  if (isMap(left) && isMap(right)) {
    if (left.size !== right.size) return false;
    return [...left].every(([key, item]) => right.has(key) && equals(item, right.get(key), meter));
  }
  return compare(integerOf(left) ?? left, integerOf(right) ?? right, meter) === 0;
}
function compare(left, right, meter) {
  meter.step();
  meter.scan(textOf(left));
  const byKind = kinds.indexOf(kindOf(left)) - kinds.indexOf(kindOf(right));
  if (byKind !== 0 || isAbsent(left)) return byKind;
  if (Number.isNaN(left) || Number.isNaN(right)) throw unsupported("comparing a float that is NaN");
  if (isNumber(left) && isNumber(right)) return left < right ? -1 : Number(left > right);
  if (isList(left) && isList(right)) return compareLists(left, right, meter);
  if (isMap(left) && isMap(right)) return compareLists(entriesOf(left), entriesOf(right), meter);
  return typeof left === "boolean" ? Number(left) - Number(right) : compareText(asText(left), asText(right));
}
function compareLists(left, right, meter) {
  for (let index = 0; index < Math.min(left.length, right.length); index++) {
    const order = compare(left[index], right[index], meter);
    if (order !== 0) return order;
  }
  return left.length - right.length;
}
function isIn(item, container, meter) {
  if (isUndefined(container)) return false;
  if (isMap(container)) return container.has(identityOf(item));
  if (isList(container)) return container.some((candidate) => equals(candidate, item, meter));
  const text2 = textOf(container) ?? wrongType("a list, map or string", container);
  meter.scan(text2);
  return text2.includes(searchable(text2, display(item, meter)));
}

// src/jinja/operators.ts
function calculate(operator, left, right, meter) {
  if (operator === "~" || operator === "+" && kindOf(left) === "string" && kindOf(right) === "string") {
    return joinTexts([display(left, meter), display(right, meter)], "", meter);
  }
  if (operator === "+" && isList(left) && isList(right)) {
    meter.allocateItems(left.length + right.length);
    return iterator(left.concat(right));
  }
  if (operator === "*" && isListOrText(left)) return repeat(left, asCount(right), meter);
  if (operator === "*" && isListOrText(right)) return repeat(right, asCount(left), meter);
  if (!isNumeric(left) || !isNumeric(right)) {
    throw new TemplateError(`cannot apply "${operator}" to ${kindOf(left)} and ${kindOf(right)}`);
  }
  return operator === "/" || typeof left === "number" || typeof right === "number" ? calculateFloats(operator, Number(left), Number(right)) : checkOverflow(calculateIntegers(operator, BigInt(left), BigInt(right)));
}
var isListOrText = (value) => isList(value) || textOf(value) !== void 0;
var isNumeric = (value) => isNumber(value) || typeof value === "boolean";
function repeat(value, count, meter) {
  if (isList(value)) {
    meter.allocateItems(value.length * count);
    return iterator(Array.from({ length: value.length * count }, (_, index) => value[index % value.length]));
  }
  meter.allocate(asText(value).length * count);
  return asText(value).repeat(count);
}
function calculateFloats(operator, a, b) {
  if (operator === "+") return a + b;
  if (operator === "-") return a - b;
  if (operator === "*") return a * b;
  if (operator === "/") return a / b;
  throw unsupported(`"${operator}" with a float`, "Convert the float with `| int`.");
}
function calculateIntegers(operator, a, b) {
  if (operator === "+") return a + b;
  if (operator === "-") return a - b;
  if (operator === "*") return a * b;
  if (operator === "**") {
    if (b < 0n || b > 127n) throw new TemplateError("the exponent must be between 0 and 127");
    return a ** b;
  }
  if (b === 0n) throw new TemplateError("cannot divide by 0");
  const remainder = (a % b + (b < 0n ? -b : b)) % b;
  return operator === "%" ? remainder : (a - remainder) / b;
}
function checkOverflow(integer) {
  if (BigInt.asIntN(128, integer) !== integer) throw new TemplateError("the integer is too large");
  return integer;
}
function negate(value) {
  const negated = -asNumber(value);
  return typeof negated === "bigint" ? checkOverflow(negated) : negated;
}
function lookUp(value, key, meter) {
  if (isUndefined(value)) throw new TemplateError("cannot read an attribute of an undefined value");
  if (isMap(value) || value instanceof Opaque) return value.get(identityOf(key));
  meter.scan(textOf(value));
  const index = integerOf(key);
  return index !== void 0 && isListOrText(value) ? itemsOf(value).at(Number(index)) : void 0;
}
function slice(value, bounds, meter) {
  const [start, stop, step = 1] = bounds.map((bound) => bound === null ? void 0 : asIndex(bound));
  if (step === 0) throw new TemplateError("the step can't be 0");
  if (isAbsent(value)) return [];
  meter.scan(textOf(value));
  const items = (isListOrText(value) ? itemsOf(value) : asList(value)).slice(start, stop);
  if (step < 0 && (start !== void 0 || stop !== void 0 || items.length === 0)) {
    throw unsupported("a backward slice with bounds or of an empty value", "Use `| reverse`.");
  }
  const picked = (step < 0 ? items.reverse() : items).filter((_, index) => index % step === 0);
  meter.allocateItems(items.length);
  return isList(value) ? iterator(picked) : picked.join("");
}

// src/jinja/list-filters.ts
var listFilters = {
  attr: (value, args) => lookUp(value, args.required(), args.meter),
  count: length,
  dictsort,
  first: (value) => presentItems(value)[0],
  items: (value, args) => iterator(args.items(entriesOf(asMap(value)))),
  last,
  length,
  list: (value, args) => [...args.items(value)],
  max: (value, args) => sortBy(args.items(value), (item) => item, args.meter).at(-1),
  min: (value, args) => sortBy(args.items(value), (item) => item, args.meter)[0],
  reverse,
  sort,
  sum,
  unique,
  zip
};
function followPath(value, path2, meter, onMissing) {
  let current = value;
  for (const key of path2.split(".")) {
    if (onMissing && isUndefined(current)) return onMissing();
    current = lookUp(current, /^\+?\d+$/.test(key) ? BigInt(key) : key, meter);
  }
  return current;
}
function presentItems(value) {
  return isAbsent(value) ? asList(value) : itemsOf(value);
}
function length(value) {
  return BigInt(isMap(value) ? value.size : presentItems(value).length);
}
function last(value) {
  const item = (isMap(value) ? asList(value) : presentItems(value)).at(-1);
  return typeof item === "string" ? keepSafety(value, item) : item;
}
function reverse(value, args) {
  if (isAbsent(value)) return value;
  if (isMap(value)) throw unsupported('"reverse" on a map', "Use `| list | reverse`.");
  const items = args.items(value).toReversed();
  return isList(value) ? iterator(items) : keepSafety(value, items.join(""));
}
function dictsort(value, args) {
  const column = asText(args.keyword("by") ?? "key") === "value" ? 1 : 0;
  return sortWithOptions(entriesOf(asMap(value)), (entry) => asList(entry)[column], args);
}
function sort(value, args) {
  const paths = asText(args.keyword("attribute") ?? "").split(",").filter((path2) => path2 !== "");
  const refuse = () => {
    throw unsupported("sorting by a path that some items don't have", "Remove these items with `selectattr`.");
  };
  const keyOf = (item) => {
    const keys = paths.map((path2) => followPath(item, path2.trim(), args.meter, refuse));
    return keys.length > 1 ? keys : keys[0];
  };
  return sortWithOptions(args.items(value), paths.length === 0 ? (item) => item : keyOf, args);
}
function sortWithOptions(items, keyOf, args) {
  const sortKey = args.flag("case_sensitive") ? keyOf : (item) => foldCase(keyOf(item), args.meter);
  return sortBy(items, sortKey, args.meter, args.flag("reverse") ? -1 : 1);
}
function sortBy(items, keyOf, meter, direction = 1) {
  return items.map((item) => ({ item, key: keyOf(item) })).sort((a, b) => direction * compare(a.key, b.key, meter)).map(({ item }) => item);
}
function foldCase(value, meter) {
  const text2 = textOf(value);
  if (text2 === void 0) return value;
  meter.scan(text2);
  const lower = text2.toLowerCase();
  if (lower.toUpperCase().toLowerCase() === lower && !lower.includes("\u03C2")) return lower;
  throw unsupported("case-insensitive sorting of letters such as \xDF", "Add case_sensitive=true.");
}
function sum(value, args) {
  const items = args.items(value).filter((item) => !isUndefined(item));
  return items.reduce((total, item) => calculate("+", total, asNumber(item), args.meter), 0n);
}
function unique(value, args) {
  const path2 = args.keyword("attribute");
  const caseSensitive = args.flag("case_sensitive");
  const seen = [];
  return args.items(value).filter((item) => {
    const found = isAbsent(path2) ? item : followPath(item, asText(path2), args.meter, () => void 0);
    const key = caseSensitive ? found : textOf(found)?.toLowerCase() ?? found;
    const isNew = seen.every((other) => compare(key, other, args.meter) !== 0);
    if (isNew) seen.push(key);
    return isNew;
  });
}
function zip(value, args) {
  const lists = [value, ...args.rest()].map((list) => {
    if (isAbsent(list)) throw unsupported('"zip" with none or an undefined value');
    return args.items(list);
  });
  const rows = Math.min(...lists.map((list) => list.length));
  return iterator(Array.from({ length: rows }, (_, row) => lists.map((list) => list[row])));
}

// src/jinja/scalar-filters.ts
var scalarFilters = {
  abs: (value) => typeof value === "number" ? Math.abs(value) : asNumber(value) < 0 ? negate(value) : value,
  bool: (value, args) => isTrue(args.defined(value)),
  capitalize: textFilter(capitalize),
  d: withDefault,
  default: withDefault,
  float: (value, args) => toFloat(args.defined(value)),
  format,
  indent: textFilter(indent),
  int: (value, args) => toInteger(args.defined(value)),
  join,
  lines: splitFilter(lines),
  lower: textFilter((text2) => text2.toLowerCase()),
  replace,
  round,
  safe: (value, args) => new SafeText(args.text(value)),
  split: splitFilter(split),
  string: stringify2,
  title,
  tojson,
  trim: textFilter(trim),
  upper: textFilter((text2) => text2.toUpperCase()),
  urlencode
};
function textFilter(change) {
  return (value, args) => keepSafety(value, change(args.text(value), args));
}
function splitFilter(divide) {
  return (value, args) => args.items(divide(asText(value), args).map((part) => keepSafety(value, part)));
}
function stringify2(value, args) {
  return keepSafety(value, args.text(value));
}
function capitalize(text2) {
  const [first = ""] = text2;
  return first.toUpperCase() + text2.slice(first.length).toLowerCase();
}
function withDefault(value, args) {
  const given = args.rest();
  if (given.length > 2) throw new TemplateError("too many arguments");
  const replaceFalse = given.length === 2 && isTrue(args.defined(given[1]));
  if (replaceFalse ? isTrue(value) : !isUndefined(value)) return value;
  return given.length === 0 ? "" : given[0];
}
function toFloat(value) {
  const text2 = textOf(value);
  if (text2 === void 0) return isAbsent(value) ? 0 : asFloat(value);
  if (/^[-+]?(inf|infinity|nan)$/i.test(text2)) throw unsupported("converting inf or NaN from a string");
  if (!/^[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?$/i.test(text2)) throw new TemplateError("the string isn't a number");
  return Number(text2);
}
function toInteger(value) {
  if (typeof value === "bigint") return value;
  const float = toFloat(value);
  if (!(Math.abs(float) < 2 ** 127)) throw unsupported("an integer of more than 127 bits");
  return BigInt(/^[-+]?\d+$/.exec(textOf(value) ?? "")?.[0] ?? Math.trunc(float));
}
function format(value, args) {
  if (value instanceof SafeText) throw unsupported('"format" on a safe string');
  const text2 = asText(value).replace(/%(?:%|s|(0\d+)?([dx]))?/g, (field, width = "0", type) => {
    if (field === "%%") return "%";
    const item = field === "%" ? void 0 : args.required();
    const plain = field === "%s" && typeof item !== "number" ? display(item, args.meter) : void 0;
    args.meter.allocate(plain?.length ?? Number(width));
    if (plain !== void 0) return plain;
    if (typeof item === "bigint" && item >= 0n)
      return item.toString(type === "x" ? 16 : 10).padStart(Number(width), "0");
    throw unsupported(
      'this use of "format"',
      "Use %s for strings, or %d, %02d, %x and %02x for non-negative integers."
    );
  });
  args.rest();
  return text2;
}
function indent(text2, args) {
  const width = args.optional(asCount) ?? asCount(args.keyword("width") ?? 4n);
  const first = args.optional(asBoolean) ?? args.flag("first");
  const blank = args.optional(asBoolean) ?? args.flag("blank");
  const parts = withoutLastNewline(text2).split("\n");
  args.meter.allocate(text2.length + width * parts.length);
  const indented = parts.map((line, index) => (index > 0 || first) && (line !== "" || blank) ? " ".repeat(width) + line : line).join("\n").replace(/\r$/, "");
  args.context.captured.remember(indented, args.context.captured.get(text2));
  return indented;
}
function join(value, args) {
  const separator = args.optional((given) => stringify2(given, args));
  const items = itemsOf(value);
  return combine(
    [separator, ...items],
    args,
    (print) => joinTexts(items.map(print), separator === void 0 ? "" : print(separator), args.meter)
  );
}
function replace(value, args) {
  const [from, to] = [args.required(), args.required()];
  return combine(
    [value, from, to],
    args,
    (print) => joinTexts(splitAt(print(stringify2(value, args)), args.text(from)), print(stringify2(to, args)), args.meter)
  );
}
function combine(inputs, { context: context2, meter }, build) {
  const mode = inputs.some((input) => input instanceof SafeText) ? context2.autoescape : "none";
  const text2 = build((value) => escapeValue(value, mode, meter));
  return mode === "none" ? text2 : new SafeText(text2);
}
function lines(text2) {
  return text2 === "" ? [] : text2.replace(/\r?\n$/, "").split(/\r?\n/);
}
function round(value, args) {
  const digits = args.optional(asIndex) ?? 0;
  const number = asNumber(value);
  if (typeof number === "bigint") return number;
  if (Math.abs(digits) > 22) throw unsupported('"round" with more than 22 digits');
  const factor = Number(`1e${digits}`);
  return Math.sign(number) * Math.round(Math.abs(number) * factor) / factor;
}
function split(text2, args) {
  const separator = args.optional(asText);
  const limit = args.optional(asIndex) ?? -1;
  if (separator === void 0 && limit >= 0) throw unsupported('"split" with a limit but no separator');
  if (separator === void 0) return text2.split(whitespace).filter((word) => word !== "");
  const parts = splitAt(text2, separator);
  return limit < 0 || parts.length <= limit ? parts : [...parts.slice(0, limit), parts.slice(limit).join(separator)];
}
function splitAt(text2, separator) {
  return separator === "" ? ["", ...text2, ""] : text2.split(searchable(text2, separator));
}
function title(value, args) {
  const startsWord = (before = " ") => whitespace.test(before) || /[!-/:-@[-`{-~]/.test(before);
  return [...args.text(value)].map((letter, index, letters) => startsWord(letters[index - 1]) ? letter.toUpperCase() : letter.toLowerCase()).join("");
}
function tojson(value, args) {
  const width = args.optional((given) => given) ?? args.keyword("indent") ?? false;
  const json = toJson(value, args.meter, width === false ? void 0 : asCount(width === true ? 2n : width));
  return new SafeText(json.replace(/[<>&']/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`));
}
function trim(text2, args) {
  const unwanted = args.optional((given) => new Set(args.text(given)));
  if (unwanted === void 0) return trimEnd(trimStart(text2));
  const characters = [...text2];
  const isKept = (character) => !unwanted.has(character);
  return characters.slice(characters.findIndex(isKept), characters.findLastIndex(isKept) + 1).join("");
}
function urlencode(value, args) {
  const encode = (part) => {
    args.meter.allocate(textOf(part)?.length ?? 0);
    return encodeURIComponent(args.text(part)).replaceAll("%2F", "/").replace(/[!'()*~]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
  };
  if (!isMap(value)) return isAbsent(value) ? "" : encode(value);
  const entries = entriesOf(value).filter(([, item]) => !isAbsent(item));
  return entries.map((entry) => entry.map(encode).join("=")).join("&");
}

// src/jinja/builtins.ts
var filters = {
  ...scalarFilters,
  ...listFilters,
  map,
  reject: (value, args) => select(value, args, false),
  rejectattr: (value, args) => select(value, args, false, args.text(args.required())),
  select: (value, args) => select(value, args, true),
  selectattr: (value, args) => select(value, args, true, args.text(args.required()))
};
var tests = {
  boolean: (value) => typeof value === "boolean",
  defined: (value) => !isUndefined(value),
  divisibleby: isDivisible,
  endingwith: (value, args) => args.text(value).endsWith(args.text(args.required())),
  even: (value) => (integerOf(value) ?? 1n) % 2n === 0n,
  false: (value) => value === false,
  float: (value) => typeof value === "number",
  in: isIn2,
  int: (value) => typeof value === "bigint",
  integer: (value) => typeof value === "bigint",
  iterable: isIterable,
  mapping: (value) => kindOf(value) === "map",
  none: (value) => value === null,
  number: isNumber,
  odd: (value) => (integerOf(value) ?? 0n) % 2n !== 0n,
  safe: (value) => value instanceof SafeText,
  sameas: isSame,
  sequence: (value) => kindOf(value) === "list",
  startingwith: (value, args) => args.text(value).startsWith(args.text(args.required())),
  string: (value) => textOf(value) !== void 0,
  true: (value) => value === true,
  undefined: isUndefined,
  ...comparisonTests("==", "eq", "equalto"),
  ...comparisonTests("!=", "ne"),
  ...comparisonTests("<", "lt", "lessthan"),
  ...comparisonTests("<=", "le"),
  ...comparisonTests(">", "gt", "greaterthan"),
  ...comparisonTests(">=", "ge")
};
var functions = {
  dict: (_, args) => new Map(entriesFrom(args)),
  namespace: (_, args) => new Namespace(entriesFrom(args)),
  range: (_, args) => range(args)
};
var builtins = {
  filter: new Map(Object.entries(filters)),
  test: new Map(Object.entries(tests)),
  function: new Map(Object.entries(functions))
};
var unsupportedBuiltins = {
  filter: `batch chain dateformat datetimeformat e escape filesizeformat groupby pluralize pprint random slice
    striptags timeformat truncate wordcount wordwrap`.split(/\s+/),
  test: ["escaped", "filter", "lower", "test", "upper"],
  function: ["cycler", "debug", "joiner", "lipsum", "now", "randrange"]
};
var globals = new Map(
  [...builtins.function.keys(), ...unsupportedBuiltins.function].map((name) => [name, new Opaque(name)])
);
function findBuiltin(kind, name, { computed = false } = {}) {
  const builtin = builtins[kind].get(name);
  if (builtin !== void 0) return builtin;
  if (unsupportedBuiltins[kind].includes(name)) throw unsupported(`the ${kind} "${name}"`);
  if (computed) throw new TemplateError(`the argument names an unknown ${kind}`);
  const nearest = nearestName(name, [...builtins[kind].keys()]);
  throw new TemplateError(`unknown ${kind} "${name}"`, nearest && `Did you mean "${nearest}"?`);
}
function map(value, args) {
  const attribute = args.keyword("attribute");
  if (isAbsent(attribute)) {
    args.remainingKeywords();
    return args.items(value).map(bind("filter", args.required(), args));
  }
  const path2 = textOf(attribute);
  const fallback = args.keyword("default");
  const onMissing = fallback === void 0 ? void 0 : () => fallback;
  return args.items(value).map((item) => {
    const found = path2 === void 0 ? lookUp(item, attribute, args.meter) : followPath(item, path2, args.meter, onMissing);
    return isUndefined(found) ? fallback : found;
  });
}
function select(value, args, keep, path2) {
  const test = args.optional((name) => bind("test", name, args)) ?? isTrue;
  return args.items(value).filter((item) => test(path2 === void 0 ? item : followPath(item, path2, args.meter)) === keep);
}
function bind(kind, name, args) {
  const builtin = findBuiltin(kind, asText(name), { computed: true });
  const rest = args.rest();
  return (item) => new Arguments(args.context, rest).passTo(builtin, item);
}
function comparisonTests(operator, ...aliases) {
  const test = (value, args) => comparisons[operator](value, args.required(), args.meter);
  return Object.fromEntries([operator, ...aliases].map((name) => [name, test]));
}
function isDivisible(value, args) {
  const divisor = args.required();
  return isNumeric(value) && isNumeric(divisor) && calculate("%", value, divisor, args.meter) === 0n;
}
function isIn2(value, args) {
  const container = args.defined(args.required());
  return container !== null && isIterable(container) && comparisons.in(value, container, args.meter);
}
function isIterable(value) {
  return !["number", "boolean"].includes(kindOf(value));
}
function isSame(value, args) {
  const other = args.required();
  return isNumber(value) || isNumber(other) ? value === other : identityOf(value) === identityOf(other);
}
function entriesFrom(args) {
  const entries = [...entriesOf(args.optional(asMap) ?? /* @__PURE__ */ new Map()), ...args.remainingKeywords()];
  args.meter.allocateItems(entries.length);
  return entries;
}
var maxRange = 1e5;
function range(args) {
  const [first, second, step = 1] = [asIndex(args.required()), args.optional(asIndex), args.optional(asIndex)];
  const [start, stop] = second === void 0 ? [0, first] : [first, second];
  if (step === 0) throw new TemplateError("the step can't be 0");
  const length2 = Math.max(0, Math.ceil((stop - start) / step));
  if (length2 > maxRange) throw limitExceeded(`a range can't have more than ${maxRange} items`);
  if (![start, stop, stop - start].every(Number.isSafeInteger)) throw unsupported('a "range" beyond 53 bits');
  args.meter.allocateItems(length2);
  return iterator(Array.from({ length: length2 }, (_, index) => BigInt(start + index * step)));
}

// src/jinja/evaluate.ts
function evaluate(expression, context2) {
  try {
    context2.meter.step();
    return evaluateNode(expression, context2);
  } catch (error) {
    throw error instanceof TemplateError ? error.at(expression) : error;
  }
}
function evaluateDefined(expression, context2) {
  const value = evaluate(expression, context2);
  if (context2.strict && value === void 0) throw undefinedError(expression);
  return value;
}
function holds(condition, context2) {
  return isTrue(evaluateDefined(condition, context2));
}
function callBuiltin(kind, call, value, context2) {
  const builtin = findBuiltin(kind, call.name);
  const keywords = new Map([...call.keywords].map(([name, argument]) => [name, evaluate(argument, context2)]));
  return new Arguments(context2, evaluateAll(call.positional, context2), keywords).passTo(builtin, value);
}
function evaluateNode(expression, context2) {
  switch (expression.typename) {
    case "Literal":
      return expression.value;
    case "Name":
      return findVariable(expression.name, context2.scope);
    case "List":
      return evaluateAll(expression.items, context2);
    case "Map":
      return new Map(expression.entries.map(([key, item]) => [asKey(evaluate(key, context2)), evaluate(item, context2)]));
    case "Lookup":
      return evaluateLookup(expression, context2);
    case "Slice":
      return slice(evaluateDefined(expression.target, context2), evaluateAll(expression.bounds, context2), context2.meter);
    case "Function":
      return callFunction(expression.call, context2);
    case "Filter":
      return callBuiltin("filter", expression.call, evaluate(expression.target, context2), context2);
    case "Test":
      return callBuiltin("test", expression.call, evaluate(expression.target, context2), context2);
    case "InlineIf": {
      const branch = holds(expression.condition, context2) ? expression.value : expression.otherwise;
      return branch === void 0 ? new Omitted() : evaluate(branch, context2);
    }
    case "Unary":
      return expression.operator === "not" ? !holds(expression.target, context2) : negate(evaluate(expression.target, context2));
    case "Binary":
      return evaluateBinary(expression, context2);
    case "Compare":
      return evaluateComparison(expression, context2);
    default:
      return expression;
  }
}
function evaluateAll(expressions, context2) {
  return expressions.map((expression) => evaluate(expression, context2));
}
function findVariable(name, scope) {
  if (scope === void 0) return globals.get(name);
  return scope.variables.has(name) ? scope.variables.get(name) : findVariable(name, scope.parent);
}
function asKey(key) {
  if (typeof key === "string" || typeof key === "bigint" || typeof key === "boolean") return key;
  throw unsupported("a map key that isn't a plain string, integer or boolean", "Convert the key with `~ ''`.");
}
function evaluateLookup({ target, key }, context2) {
  const container = evaluate(target, context2);
  if (isUndefined(container)) throw undefinedError(target);
  return lookUp(container, evaluate(key, context2), context2.meter);
}
function callFunction(call, context2) {
  const callee = findVariable(call.name, context2.scope);
  if (callee instanceof Opaque) return callBuiltin("function", { ...call, name: callee.name }, void 0, context2);
  throw new TemplateError(`"${call.name}" isn't a function`);
}
function evaluateBinary({ operator, left, right }, context2) {
  const first = evaluateDefined(left, context2);
  if (operator === "or") return isTrue(first) ? first : evaluate(right, context2);
  if (operator !== "and") return calculate(operator, first, evaluateDefined(right, context2), context2.meter);
  const result = isTrue(first) ? evaluate(right, context2) : first;
  return result !== false && !isTrue(result) && isConstant(right, context2) && isConstant(left, context2) ? false : result;
}
function isConstant(expression, context2) {
  try {
    if (!isFoldable(expression, context2.meter)) return false;
    evaluate(expression, context2);
    return true;
  } catch (error) {
    if (error instanceof TemplateError && error.code === "template_invalid") return false;
    throw error;
  }
}
function isFoldable(expression, meter) {
  meter.step();
  const isLiteral = ({ typename }) => typename === "Literal";
  const folds = (operand) => isFoldable(operand, meter);
  if (expression.typename === "List") return expression.items.every(isLiteral);
  if (expression.typename === "Map") return expression.entries.flat().every(isLiteral);
  if (expression.typename === "Unary") return folds(expression.target);
  if (expression.typename === "Binary") return folds(expression.left) && folds(expression.right);
  if (expression.typename !== "Compare") return isLiteral(expression);
  return folds(expression.first) && expression.rest.every(([, operand]) => folds(operand));
}
function evaluateComparison({ first, rest }, context2) {
  let left = evaluateDefined(first, context2);
  for (const [operator, operand] of rest) {
    const right = evaluateDefined(operand, context2);
    if (!comparisons[operator](left, right, context2.meter)) return false;
    left = right;
  }
  return true;
}
function undefinedError(expression) {
  const path2 = pathOf(expression);
  return new TemplateError(`${path2 ? `"${path2}"` : "the value"} is undefined`, undefinedHint).at(expression);
}
function pathOf(expression) {
  if (expression.typename === "Name") return expression.name;
  if (expression.typename !== "Lookup" || expression.key.typename !== "Literal") return void 0;
  const [parent, key] = [pathOf(expression.target), String(expression.key.value)];
  return parent && (/^\w+$/.test(key) ? `${parent}.${key}` : `${parent}[${JSON.stringify(key)}]`);
}

// src/jinja/output.ts
var Output = class {
  text = "";
  origins = [void 0];
  #maxLength;
  #lineIsBlank = true;
  constructor(maxLength) {
    this.#maxLength = maxLength;
  }
  write(text2, originOf) {
    this.text += text2;
    if (this.text.length > this.#maxLength)
      throw limitExceeded(`the output is longer than ${this.#maxLength} characters`);
    text2.split("\n").forEach((line, index, lines2) => {
      if (index > 0) {
        this.origins.push(void 0);
        this.#lineIsBlank = true;
      }
      if (!this.#lineIsBlank || line === "" && index === lines2.length - 1) return;
      this.#lineIsBlank = !/\S/.test(line);
      const last2 = this.origins.length - 1;
      if (!this.#lineIsBlank || this.origins[last2] === void 0) this.origins[last2] = originOf(index);
    });
  }
  finish(addNewline) {
    if (addNewline) return { text: `${this.text}
`, origins: this.origins };
    const lastLineIsEmpty = this.text === "" || this.text.endsWith("\n");
    return { text: this.text, origins: lastLineIsEmpty ? this.origins.slice(0, -1) : this.origins };
  }
};
var CapturedOrigins = class extends Map {
  /** If two blocks produce the same text, its origin is unknown. */
  remember(text2, origins) {
    if (origins === void 0 || !text2.includes("\n")) return;
    const known = this.get(text2) ?? origins;
    const common = origins.map(
      (origin, index) => origin?.file === known[index]?.file && origin?.line === known[index]?.line ? origin : void 0
    );
    this.set(text2, common);
  }
};

// src/jinja/expression-parser.ts
var import_lexer = __toESM(require_lexer(), 1);
var import_parser = __toESM(require_parser(), 1);

// src/jinja/nodes.ts
function node(typename, at, fields) {
  return Object.assign({ typename, lineno: at.lineno, colno: at.colno }, fields);
}

// src/jinja/expression-parser.ts
var maxNesting = 150;
var arithmeticLevels = [["+", "-"], ["~"], ["*", "/", "//", "%"], ["**"]];
var constants = new Map(
  Object.entries({ true: true, True: true, false: false, False: false, none: null, None: null })
);
var ExpressionParser = class extends import_parser.default.Parser {
  #nesting = 0;
  parseExpression() {
    let value = this.parseCondition();
    while (this.accept("if")) {
      const condition = this.parseCondition();
      const otherwise = this.accept("else") && this.nested(() => this.parseExpression());
      value = node("InlineIf", value, { condition, value, otherwise });
    }
    return value;
  }
  parseCondition() {
    return this.#binary(["or"], () => this.#binary(["and"], () => this.#unary("not", () => this.#compare())));
  }
  #binary(operators, operand) {
    let left = operand();
    for (let operator = this.accept(...operators); operator; operator = this.accept(...operators)) {
      left = node("Binary", left, { operator, left, right: operand() });
    }
    return left;
  }
  #unary(operator, operand) {
    const at = this.peek("an expression");
    return this.nested(
      () => this.accept(operator) ? node("Unary", at, { operator, target: this.#unary(operator, operand) }) : operand()
    );
  }
  #compare() {
    const first = this.#arithmetic(0);
    const rest = [];
    for (; ; ) {
      const operator = this.accept("==", "!=", "<", "<=", ">", ">=", "in", "not");
      if (operator === void 0) return rest.length === 0 ? first : node("Compare", first, { first, rest });
      if (operator === "not") this.require("in");
      rest.push([operator === "not" ? "not in" : operator, this.#arithmetic(0)]);
    }
  }
  #arithmetic(level) {
    const operators = arithmeticLevels[level];
    return operators ? this.#binary(operators, () => this.#arithmetic(level + 1)) : this.#filters(this.#operand());
  }
  #filters(target) {
    if (this.accept("is")) return this.#filters(this.#test(target));
    if (!this.accept("|")) return target;
    const call = this.parseCall(this.parseName());
    return this.#filters(node("Filter", call, { target, call }));
  }
  #test(target) {
    const negated = this.accept("not");
    const name = this.parseName();
    const isWord = this.peekToken()?.type !== import_lexer.default.TOKEN_OPERATOR && !this.isNext("and", "or", "else", "is");
    const hasBareArgument = isWord || this.isNext("[", "{", "-", "+");
    const call = { ...this.parseCall(name), ...hasBareArgument && { positional: [this.#operand()] } };
    const test = node("Test", name, { target, call });
    return negated ? node("Unary", target, { operator: "not", target: test }) : test;
  }
  /** As in minijinja, `-a.b` means `(-a).b`. */
  #operand() {
    return this.#postfix(this.#unary("-", () => this.#primary()));
  }
  #postfix(target) {
    if (this.accept(".")) return this.#postfix(this.parseAttribute(target));
    if (this.accept("[")) return this.#postfix(this.#subscript(target));
    if (!this.isNext("(")) return target;
    if (target.typename !== "Name") throw unsupported("calling the result of an expression").at(target);
    return this.#postfix(node("Function", target, { call: this.parseCall(target) }));
  }
  parseAttribute(target) {
    if (this.peekToken()?.type === import_lexer.default.TOKEN_INT) return node("Lookup", target, { target, key: this.#primary() });
    const attribute = this.parseName();
    if (this.isNext("(")) {
      const hint = "Use a filter, such as `| items`, `| split` or `| default`. See docs/templates.md.";
      throw unsupported(`the method "${attribute.name}"`, hint).at(attribute);
    }
    return node("Lookup", target, { target, key: node("Literal", attribute, { value: attribute.name }) });
  }
  #subscript(target) {
    const omitted = node("Literal", target, { value: null });
    const key = this.isNext(":") ? omitted : this.parseExpression();
    const bounds = [key];
    while (bounds.length < 3 && this.accept(":")) bounds.push(this.isNext(":", "]") ? omitted : this.parseExpression());
    this.require("]");
    return bounds.length === 1 ? node("Lookup", target, { target, key }) : node("Slice", target, { target, bounds });
  }
  parseCall(name) {
    const positional = [];
    const keywords = /* @__PURE__ */ new Map();
    const parseArgument = () => {
      if (this.isNext("*", "**")) throw unsupported('unpacking arguments with "*" or "**"').at(name);
      const value = this.parseExpression();
      if (value.typename === "Name" && this.accept("=")) keywords.set(value.name, this.parseExpression());
      else if (keywords.size === 0) positional.push(value);
      else throw new TemplateError("positional argument after a keyword argument").at(value);
    };
    if (this.accept("(")) this.parseItems(")", parseArgument);
    return { ...name, positional, keywords };
  }
  #primary() {
    const at = this.peek("an expression");
    if (this.accept("(")) return this.accept(")") ? node("List", at, { items: [] }) : this.parseTuple(")");
    if (this.accept("[")) return node("List", at, { items: this.parseItems("]", () => this.parseExpression()) });
    if (this.accept("{")) return node("Map", at, { entries: this.parseItems("}", () => this.#entry()) });
    if (this.skip(import_lexer.default.TOKEN_INT)) return node("Literal", at, { value: BigInt(at.value) });
    if (this.skip(import_lexer.default.TOKEN_FLOAT)) return node("Literal", at, { value: Number(at.value) });
    if (at.type === import_lexer.default.TOKEN_STRING) return node("Literal", at, { value: this.#adjacentStrings() });
    const name = this.parseName("an expression");
    const value = constants.get(name.name);
    return value === void 0 ? name : node("Literal", at, { value });
  }
  #entry() {
    const key = this.parseExpression();
    this.require(":");
    return [key, this.parseExpression()];
  }
  #adjacentStrings() {
    let text2 = "";
    while (this.peekToken()?.type === import_lexer.default.TOKEN_STRING) text2 += this.nextToken()?.value;
    return text2;
  }
  /** One expression, or a list if a comma follows it. */
  parseTuple(closing) {
    const first = this.parseExpression();
    if (this.require(closing, ",") === closing) return first;
    return node("List", first, { items: [first, ...this.parseItems(closing, () => this.parseExpression())] });
  }
  parseItems(closing, parseItem) {
    const items = [];
    while (!this.accept(closing)) {
      items.push(parseItem());
      if (this.require(closing, ",") === closing) break;
    }
    return items;
  }
  parseName(expected = "a name") {
    const token = this.peek(expected);
    if (!this.skip(import_lexer.default.TOKEN_SYMBOL)) throw this.#unexpected(expected);
    return node("Name", token, { name: token.value });
  }
  nested(parse3) {
    if (++this.#nesting > maxNesting) throw limitExceeded("expressions or blocks are nested too deeply");
    const result = parse3();
    this.#nesting--;
    return result;
  }
  isNext(...words) {
    const token = this.peekToken();
    return token !== null && token.type !== import_lexer.default.TOKEN_STRING && words.includes(token.value);
  }
  /** Consumes the next token if it is one of these keywords or operators. */
  accept(...words) {
    const word = words.find((candidate) => this.isNext(candidate));
    if (word !== void 0) this.nextToken();
    return word;
  }
  require(...words) {
    const word = this.accept(...words);
    if (word === void 0) throw this.#unexpected(`"${words[0]}"`);
    return word;
  }
  peek(expected) {
    const token = this.peekToken();
    if (token === null) throw new TemplateError(`unexpected end of the template, expected ${expected}`);
    return token;
  }
  #unexpected(expected) {
    const token = this.peek(expected);
    const found = token.type === import_lexer.default.TOKEN_STRING ? "string" : `"${token.value}"`;
    return new TemplateError(`unexpected ${found}, expected ${expected}`).at(token);
  }
};

// src/jinja/tokenizer.ts
var import_lexer2 = __toESM(require_lexer(), 1);
var BaseTokenizer = import_lexer2.default.lex("").constructor;
var tagStart = /(\{[{%#])([-+]?)/g;
var tagEnd = /([-+]?)([%}]\})/y;
var commentEnd = /([-+]?)#\}/g;
var rawStart = /\{%[-+]?[ \t\n\f\r]*raw[ \t\n\f\r]*([-+]?)%\}/y;
var rawEnd = /\{%([-+]?)[ \t\n\f\r]*endraw[ \t\n\f\r]*([-+]?)%\}/g;
var codeTokens = [
  [import_lexer2.default.TOKEN_WHITESPACE, /[ \t\n\f\r]+/y],
  [import_lexer2.default.TOKEN_SYMBOL, /[a-z_]\w*/iy],
  [import_lexer2.default.TOKEN_OPERATOR, /\/\/|\*\*|[=!<>]=|[-+*/%.,:~|=><()[\]{}]/y],
  // In `1.name`, the dot starts an attribute.
  [import_lexer2.default.TOKEN_FLOAT, /\d[\d_]*(?:(?:\.(?=e[-+\d])|\.\d[\d_]*)?e[-+]?[\d_]*|\.(?![a-z_])[\d_]*)/iy],
  [import_lexer2.default.TOKEN_INT, /0x[\da-f_]*|(?:0[bo]|\d)[\d_]*/iy],
  [import_lexer2.default.TOKEN_STRING, /"[^"\\]*(?:\\.[^"\\]*)*"|'[^'\\]*(?:\\.[^'\\]*)*'/sy]
];
var TemplateTokenizer = class extends BaseTokenizer {
  #rules;
  /** The delimiter that ends the current tag. */
  #closing;
  #openBrackets = 0;
  constructor(source, rules) {
    if (source.includes("\0")) throw unsupported("a NUL character in a template", "Save the file as UTF-8.");
    super(withoutLastNewline(source));
    this.#rules = rules;
  }
  nextToken() {
    while (!this.isFinished()) {
      const token = this.#closing === void 0 ? this.#textOrTag() : this.#tagEnd() ?? this.#code();
      if (token !== void 0) return token;
    }
    return null;
  }
  /** Faster than nunjucks, which moves one character at a time. */
  forwardN(count) {
    const skipped = this.str.slice(this.index, this.index + count);
    const lastNewline = skipped.lastIndexOf("\n");
    this.index += count;
    this.colno = lastNewline === -1 ? this.colno + count : count - lastNewline - 1;
    if (lastNewline !== -1) this.lineno += skipped.split("\n").length - 1;
  }
  #textOrTag() {
    const tag = this.#match(tagStart);
    const [written = "", opening = "", control] = tag ?? [];
    if (tag?.index === this.index) return opening === "{#" ? this.#comment(written) : this.#tag(opening, written);
    const end = tag?.index ?? this.str.length;
    const before = trimLineEnd(this.str.slice(0, end)).at(-1) ?? "\n";
    return this.#text(end, control, opening !== "{{" && "\r\n".includes(before));
  }
  /** `control` is the `-` or `+` of the tag that follows. */
  #text(end, control, mayStrip) {
    const text2 = this.str.slice(this.index, end);
    if (control === "-") return this.#take(import_lexer2.default.TOKEN_DATA, text2, trimEnd(text2));
    const stripped = control === "" && mayStrip && this.#rules.lstripBlocks ? trimLineEnd(text2) : text2;
    return this.#take(import_lexer2.default.TOKEN_DATA, text2, stripped === "" || stripped.endsWith("\n") ? stripped : text2);
  }
  #comment(opening) {
    const end = this.#match(commentEnd, opening.length);
    if (end === null) throw new TemplateError("the comment is not closed", "Add #}.").at(this);
    this.#skipTag(end, end[1]);
  }
  #tag(opening, written) {
    const raw = this.#match(rawStart);
    if (raw !== null) return this.#raw(raw);
    this.#closing = opening === "{%" ? "%}" : "}}";
    return this.#take(opening === "{%" ? import_lexer2.default.TOKEN_BLOCK_START : import_lexer2.default.TOKEN_VARIABLE_START, written, opening);
  }
  #raw(start) {
    const end = this.#match(rawEnd);
    if (end === null) throw new TemplateError("the raw block is not closed", "Add {% endraw %}.").at(this);
    this.#skipTag(start, start[1]);
    const token = this.#text(end.index, end[1], true);
    this.#skipTag(end, end[2]);
    return token;
  }
  #tagEnd() {
    const end = this.#match(tagEnd);
    if (end === null || end[2] !== this.#closing || this.#openBrackets !== 0) return void 0;
    const token = this.#take(import_lexer2.default.TOKEN_OPERATOR, end[0], end[2]);
    this.#skipTag(end, end[1]);
    this.#closing = void 0;
    return token;
  }
  /** Moves past the end of a tag and the whitespace that it removes. */
  #skipTag(tag, control) {
    this.forwardN(tag.index + tag[0].length - this.index);
    const rest = this.str.slice(this.index);
    if (control === "-") this.forwardN(rest.length - trimStart(rest).length);
    if (control === "" && tag[0] !== "}}" && this.#rules.trimBlocks)
      this.forwardN(/^\r?\n?/.exec(rest)?.[0].length ?? 0);
  }
  #code() {
    for (const [type, pattern] of codeTokens) {
      const written = this.#match(pattern)?.[0];
      if (written === void 0) continue;
      if ("([{".includes(written)) this.#openBrackets++;
      if (")]}".includes(written)) this.#openBrackets--;
      return this.#take(type, written, tokenValue(type, written));
    }
    const character = this.str.charAt(this.index);
    if (`"'`.includes(character)) throw new TemplateError("the string is not closed").at(this);
    if (character > "\x7F") throw unsupported("a non-ASCII character in a name", "Write map['key'].").at(this);
    throw new TemplateError(`unexpected character ${JSON.stringify(character)}`).at(this);
  }
  #match(pattern, offset = 0) {
    pattern.lastIndex = this.index + offset;
    return pattern.exec(this.str);
  }
  #take(type, written, value = written) {
    const token = { type, value, lineno: this.lineno, colno: this.colno };
    this.forwardN(written.length);
    return token;
  }
};
function tokenValue(type, written) {
  if (type === import_lexer2.default.TOKEN_STRING) return resolveEscapes(written.slice(1, -1));
  if (type !== import_lexer2.default.TOKEN_INT && type !== import_lexer2.default.TOKEN_FLOAT) return written;
  const digits = written.replaceAll("_", "");
  if (written.endsWith("_") || Number.isNaN(Number(digits))) throw new TemplateError(`invalid number ${written}`);
  if (type === import_lexer2.default.TOKEN_INT && BigInt(digits) >= 2n ** 127n) throw unsupported("an integer of more than 127 bits");
  return digits;
}

// src/jinja/parse-template.ts
var cache = /* @__PURE__ */ new Map();
var maxCachedLength = 2e6;
var cachedLength = 0;
function parseTemplate(source, { trimBlocks, lstripBlocks }) {
  const cached = cache.get(source);
  if (cached?.trimBlocks === trimBlocks && cached.lstripBlocks === lstripBlocks) return cached.body;
  const body = parse2(new TemplateTokenizer(source, { trimBlocks, lstripBlocks }));
  if (cachedLength > maxCachedLength) {
    cache.clear();
    cachedLength = 0;
  }
  cache.set(source, { trimBlocks, lstripBlocks, body });
  cachedLength += source.length;
  return body;
}
function parse2(tokenizer) {
  try {
    return new StatementParser(tokenizer).parseBody([]);
  } catch (error) {
    throw error instanceof TemplateError ? error.at(tokenizer) : error;
  }
}
var reuseStatements = ["macro", "call", "import", "from", "extends", "block"];
var StatementParser = class extends ExpressionParser {
  #jumps = "invalid";
  parseBody(ends, jumps = this.#jumps) {
    const outer = this.#jumps;
    this.#jumps = jumps;
    const { children } = this.parseUntilBlocks(...ends);
    this.#jumps = outer;
    return children;
  }
  advanceAfterVariableEnd() {
    this.require("}}");
  }
  /** Returns null at the end of the current body. */
  parseStatement() {
    if (this.isNext(...this.breakOnBlocks)) return null;
    const keyword = this.parseName("a statement");
    try {
      return this.nested(() => this.#statement(keyword));
    } catch (error) {
      if (error instanceof TemplateError && error.position === void 0 && this.tokens.isFinished()) {
        error.hint ??= `Close the "${keyword.name}" from line ${keyword.lineno + 1}.`;
      }
      throw error;
    }
  }
  #statement({ name, ...at }) {
    if (name === "if") return this.#if(at);
    if (name === "for") return this.#for(at);
    if (name === "break" || name === "continue") return this.#jump(name, at);
    if (name === "set") return this.#set(at);
    if (name === "with") return this.#with(at);
    if (name === "filter") return this.#capture(at, void 0, [this.parseCall(this.parseName())]);
    if (name === "include") return this.#include(at);
    if (name === "do" || name === "autoescape") throw unsupported(`the statement "${name}"`).at(at);
    if (!reuseStatements.includes(name)) throw new TemplateError(`unknown statement "${name}"`).at(at);
    throw unsupported(`the statement "${name}"`, "Use {% include %} to share text. See docs/templates.md.").at(at);
  }
  #if(at) {
    const condition = this.parseCondition();
    this.require("%}");
    const body = this.parseBody(["endif", "else", "elif"]);
    const otherwise = this.accept("elif") ? [this.nested(() => this.#if(at))] : this.#else("endif", this.#jumps);
    return node("If", at, { condition, body, otherwise });
  }
  #for(at) {
    const target = this.#targets(false);
    this.require("in");
    const items = this.parseCondition();
    const condition = this.accept("if") && this.parseExpression();
    if (this.isNext("recursive")) throw unsupported('a "recursive" loop').at(at);
    this.require("%}");
    const body = this.parseBody(["endfor", "else"], "allowed");
    const otherwise = this.#else("endfor", this.#jumps === "allowed" ? "allowed" : "unsupported");
    return node("For", at, { target, items, condition, body, otherwise });
  }
  #else(end, jumps) {
    const keyword = this.require(end, "else");
    this.require("%}");
    return keyword === end ? [] : this.#block(end, jumps);
  }
  #block(end, jumps = this.#jumps === "invalid" ? "invalid" : "unsupported") {
    const body = this.parseBody([end], jumps);
    this.require(end);
    this.require("%}");
    return body;
  }
  #jump(to, at) {
    if (this.#jumps === "invalid") throw new TemplateError(`"${to}" must be inside a loop`).at(at);
    if (this.#jumps === "unsupported") throw unsupported(`"${to}" in this block`, "Use {% if %} instead.").at(at);
    this.require("%}");
    return node("Jump", at, { to });
  }
  #set(at) {
    const target = this.#targets(true);
    if (this.isNext("%}", "|")) return this.#capture(at, target, []);
    this.require("=");
    return node("Set", at, { target, value: this.parseTuple("%}") });
  }
  #capture(at, target, filters2) {
    while (this.require("%}", "|") === "|") filters2.push(this.parseCall(this.parseName()));
    return node("Capture", at, { target, filters: filters2, body: this.#block(target ? "endset" : "endfilter") });
  }
  #with(at) {
    const assignments = [];
    while (!this.accept("%}")) {
      if (assignments.length > 0) this.require(",");
      const target = this.#target(false);
      this.require("=");
      assignments.push(node("Set", at, { target, value: this.parseExpression() }));
    }
    return node("With", at, { body: [...assignments, ...this.#block("endwith")] });
  }
  #include(at) {
    const name = this.parseExpression();
    const skipContext = () => this.accept("with", "without") && this.require("context");
    const hasContext = skipContext();
    const ignoreMissing = Boolean(this.accept("ignore") && this.require("missing"));
    if (!hasContext) skipContext();
    this.require("%}");
    return node("Include", at, { name, ignoreMissing });
  }
  #targets(allowAttributes) {
    const first = this.#target(allowAttributes);
    if (!this.isNext(",")) return first;
    const targets = [first];
    while (this.accept(",") && !this.isNext(")", "in", "%}")) targets.push(this.#target(allowAttributes));
    return targets;
  }
  #target(allowAttributes) {
    if (this.accept("(")) {
      const targets = this.nested(() => this.#targets(allowAttributes));
      this.require(")");
      return targets;
    }
    let target = this.parseName();
    if (constants.has(target.name) || ["loop", "self", "in"].includes(target.name)) {
      throw new TemplateError(`cannot assign to the reserved name "${target.name}"`).at(target);
    }
    while (allowAttributes && this.accept(".")) target = this.parseAttribute(target);
    return target;
  }
};

// src/jinja/execute.ts
function executeTemplate(template, variables, options) {
  const output = new Output(options.limits.outputLength);
  const meter = new Meter(options.limits);
  const captured = new CapturedOrigins();
  executeFile({ ...options, ...template, output, meter, captured, scope: { variables }, includeDepth: 0 });
  return output.finish(options.newline);
}
function executeFile(context2) {
  const { path: path2, source, limits } = context2;
  try {
    if (source.length > limits.sourceLength)
      throw limitExceeded(`the file is longer than ${limits.sourceLength} characters`);
    execute(parseTemplate(source, context2), context2);
  } catch (error) {
    const cause = error instanceof RangeError ? limitExceeded("values or expressions are nested too deeply") : error;
    throw cause instanceof TemplateError ? cause.leaveFile(path2) : cause;
  }
}
function execute(body, context2) {
  for (const statement of body) {
    try {
      context2.meter.step();
      const jump = executeStatement(statement, context2);
      if (jump !== void 0) return jump;
    } catch (error) {
      throw error instanceof TemplateError ? error.at(statement) : error;
    }
  }
  return void 0;
}
function executeStatement(statement, context2) {
  switch (statement.typename) {
    case "Output":
      return writeOutput(statement, context2);
    case "If":
      return execute(holds(statement.condition, context2) ? statement.body : statement.otherwise, context2);
    case "For":
      return executeFor(statement, context2);
    case "Jump":
      return statement.to;
    case "Set":
      return assign(statement.target, evaluate(statement.value, context2), context2);
    case "With":
      return execute(statement.body, withNewScope(context2));
    case "Capture":
      return capture(statement, context2);
    case "Include":
      return include(statement, context2);
    default:
      return statement;
  }
}
function writeOutput({ children: [child], lineno }, context2) {
  if (child.typename !== "TemplateData") return writeValue(evaluateDefined(child, context2), lineno, context2);
  context2.meter.allocate(child.value.length);
  context2.output.write(child.value, (line) => ({ file: context2.path, line: lineno + line + 1 }));
}
function writeValue(value, lineno, { autoescape, meter, captured, output, path: path2 }) {
  const text2 = escapeValue(value, autoescape, meter);
  const origins = captured.get(text2);
  const here = { file: path2, line: lineno + 1 };
  meter.allocate(text2.length);
  output.write(text2, (line) => origins ? origins[line] : here);
}
function withNewScope(context2) {
  return { ...context2, scope: { variables: /* @__PURE__ */ new Map(), parent: context2.scope } };
}
function executeFor({ target, items, condition, body, otherwise }, outer) {
  const value = evaluateDefined(items, outer);
  const context2 = withNewScope(outer);
  const selected = iterate(value, context2.meter).filter((item) => {
    if (condition === void 0) return true;
    assign(target, item, context2);
    return holds(condition, context2);
  });
  const hasLength = condition !== void 0 || textOf(value) === void 0;
  let index = 0;
  const loop = new Opaque("loop", (name) => loopAttribute(name, selected, index, hasLength));
  for (; index < selected.length; index++) {
    context2.meter.step();
    context2.scope.variables.clear();
    context2.scope.variables.set("loop", loop);
    assign(target, selected[index], context2);
    if (execute(body, context2) === "break") break;
  }
  return index === 0 ? execute(otherwise, outer) : void 0;
}
function loopAttribute(name, items, index, hasLength) {
  if (name === "index") return BigInt(index + 1);
  if (name === "index0") return BigInt(index);
  if (name === "first") return index === 0;
  if (name === "last") return hasLength && index === items.length - 1;
  if (name === "previtem") return items[index - 1];
  if (name === "nextitem") return items[index + 1];
  if (name === "depth") return 1n;
  if (name === "depth0") return 0n;
  if (!hasLength) return void 0;
  if (name === "revindex") return BigInt(items.length - index);
  if (name === "revindex0") return BigInt(Math.max(0, items.length - index - 1));
  return name === "length" ? BigInt(items.length) : void 0;
}
function assign(target, value, context2) {
  if (Array.isArray(target)) {
    const items = isMap(value) ? itemsOf(value) : asList(value);
    if (items.length !== target.length)
      throw new TemplateError(`expected ${target.length} values to unpack, got ${items.length}`);
    for (const [index, part] of target.entries()) assign(part, items[index], context2);
  } else if (target.typename === "Name") {
    context2.scope.variables.set(target.name, value);
  } else {
    const namespace = evaluate(target.target, context2);
    if (!(namespace instanceof Namespace)) wrongType("a namespace", namespace);
    namespace.set(asText(evaluate(target.key, context2)), value);
  }
}
function capture({ target, filters: filters2, body, lineno }, context2) {
  const output = new Output(context2.limits.outputLength);
  execute(body, { ...context2, output });
  context2.captured.remember(output.text, output.origins);
  let value = context2.autoescape === "none" ? output.text : new SafeText(output.text);
  for (const filter of filters2) value = callBuiltin("filter", filter, value, context2);
  return target === void 0 ? writeValue(value, lineno, context2) : assign(target, value, context2);
}
function include({ name, ignoreMissing }, context2) {
  if (context2.includeDepth >= context2.limits.includeDepth) throw limitExceeded("includes are nested too deeply");
  const value = evaluate(name, context2);
  const choices = (isList(value) ? value : [value]).map(asText);
  for (const choice of choices) {
    const template = context2.load(choice, context2.path);
    if (template === void 0) continue;
    executeFile({ ...context2, ...template, includeDepth: context2.includeDepth + 1 });
    return;
  }
  if (choices.length > 0 && !ignoreMissing) throw missingInclude(name);
}
function missingInclude(name) {
  const choices = name.typename === "List" ? name.items : [name];
  const quoted = choices.flatMap((choice) => choice.typename === "Literal" ? [JSON.stringify(choice.value)] : []);
  const hint = "Check the path. It is relative to the including file.";
  return new TemplateError(`cannot find ${quoted.join(" or ") || "the included file"}`, hint, "file_missing");
}

// src/jinja/render.ts
async function renderTemplate(path2, options) {
  const { files, settings, signal } = options;
  const limits = { ...defaultLimits, ...options.limits };
  const withTimeLimit = createTimeLimit(limits.tookMs);
  const templates = /* @__PURE__ */ new Map();
  for (let next = path2; ; ) {
    const source = await files.read(next, signal ? { signal } : {});
    signal?.throwIfAborted();
    const autoescape = autoescapeFor(next, settings);
    templates.set(next, source === void 0 ? void 0 : { path: next, source, autoescape });
    try {
      return withTimeLimit(() => renderLoaded(path2, templates, limits, options));
    } catch (error) {
      if (!(error instanceof UnreadFile)) throw error instanceof TemplateError ? error.toUserError(path2) : error;
      next = error.path;
    }
  }
}
var UnreadFile = class {
  path;
  constructor(path2) {
    this.path = path2;
  }
};
function renderLoaded(path2, templates, limits, options) {
  const { settings, environment, definitions, strict = settings.strict, roots = [import_node_path.posix.dirname(path2)] } = options;
  const template = templates.get(path2);
  if (template === void 0) {
    throw new TemplateError(
      "there is no such file",
      "Check the path. It starts at the repository root.",
      "file_missing"
    );
  }
  const load = (name, from) => {
    if (!settings.include) return void 0;
    const included = resolveInclude(name, from, roots);
    if (templates.has(included)) return templates.get(included);
    if (templates.size > limits.includes) throw limitExceeded(`more than ${limits.includes} files are included`);
    throw new UnreadFile(included);
  };
  const variables = toValues({ ENV: environment, ...settings.definitions, ...definitions });
  return executeTemplate(template, variables, { ...settings, strict, limits, load });
}
function resolveInclude(name, from, roots) {
  const hint = "Move the file into the template's folder, and use a relative path.";
  if (name.startsWith("/") || name.includes("\\")) throw unsupported("including an absolute path", hint);
  const path2 = import_node_path.posix.join(import_node_path.posix.dirname(from), name, ".");
  if (path2.startsWith("../") || !roots.some((root) => `/${path2}`.startsWith(import_node_path.posix.normalize(`/${root}/`)))) {
    throw unsupported("including a file from outside the template folders", hint);
  }
  if (`/${path2}`.includes("/.")) throw unsupported("including a hidden file", "Remove the leading dot from its name.");
  return path2;
}
var inlineOptions = {
  strict: true,
  newline: false,
  trimBlocks: false,
  lstripBlocks: false,
  limits: { ...defaultLimits, steps: 5e4, outputLength: 1e5, allocated: 1e6 },
  load: () => void 0
};
function renderInline(source, names, { name }) {
  try {
    return executeTemplate({ path: name, source, autoescape: "none" }, toValues(names), inlineOptions).text;
  } catch (error) {
    throw error instanceof TemplateError ? error.toUserError(name) : error;
  }
}

// src/jinja/find-inputs.ts
var import_node_path2 = __toESM(require_node_path(), 1);
function findInputs(file, texts) {
  return visitFile({ texts, file, visited: /* @__PURE__ */ new Set(), bound: new Set(globals.keys()) });
}
function visitFile(scope) {
  const { texts, visited, file } = scope;
  if (visited.has(file)) return [];
  visited.add(file);
  const source = texts.get(file)?.replace(/\{\{ *op:\/\/[^{}"']*\}\}/g, "") ?? "";
  try {
    return visit(parseTemplate(source, { trimBlocks: false, lstripBlocks: false }), scope);
  } catch (error) {
    if (error instanceof TemplateError) return [{ kind: "unknown", name: "", file }];
    throw error;
  }
}
function visit(value, scope) {
  if (typeof value !== "object" || value === null) return [];
  const node2 = value;
  if ("positional" in node2) return visit([node2.positional, ...node2.keywords.values()], scope);
  const input = inputOf(node2, scope);
  if (input) return input.kind === "include" ? [input, ...visitFile({ ...scope, file: input.name })] : [input];
  const inner = (...names) => ({ ...scope, bound: /* @__PURE__ */ new Set([...scope.bound, ...names]) });
  if (node2.typename === "With") return visit(node2.body, inner());
  if (node2.typename === "For") {
    const inBody = visit([node2.condition, node2.body], inner("loop", ...namesOf(node2.target)));
    return [...visit([node2.items, node2.otherwise], scope), ...inBody];
  }
  const target = node2.typename === "Set" || node2.typename === "Capture" ? node2.target : void 0;
  const inputs = Object.values(node2).flatMap((child) => child === target ? [] : visit(child, scope));
  for (const name of namesOf(target)) scope.bound.add(name);
  return inputs;
}
function inputOf(node2, { file, bound }) {
  const isEnv = (one) => one?.typename === "Name" && one.name === "ENV";
  if (node2.typename === "Lookup" && isEnv(node2.target) && node2.key.typename === "Literal")
    return { kind: "variable", name: String(node2.key.value), file };
  if (node2.typename === "Compare" && isEnv(node2.rest[0]?.[1]) && node2.first.typename === "Literal")
    return { kind: "variable", name: String(node2.first.value), file };
  if (node2.typename === "Include" && node2.name.typename === "Literal")
    return { kind: "include", name: import_node_path2.posix.join(import_node_path2.posix.dirname(file), String(node2.name.value)), file };
  if (node2.typename === "Include" || isEnv(node2)) return { kind: "unknown", name: "", file };
  return node2.typename === "Name" && !bound.has(node2.name) ? { kind: "definition", name: node2.name, file } : void 0;
}
function namesOf(target = []) {
  if (Array.isArray(target)) return target.flatMap(namesOf);
  return target.typename === "Name" ? [target.name] : [];
}

// src/config/parse-data-file.ts
var import_node_util = __toESM(require_node_util(), 1);
function parseDataFile(text2, file, { asText: asText2 = false } = {}) {
  if (text2.includes("ENC[AES256_GCM,")) {
    throw invalid2(file, "it is encrypted with SOPS", "Use secret references for its values. See docs/secrets.md.");
  }
  if (/\.env(\.\w+)?$/.test(file) && !/\.(ya?ml|json|toml)$/.test(file)) return (0, import_node_util.parseEnv)(text2);
  if (file.endsWith(".toml")) return readToml(text2, file);
  const documents = parseYaml(text2, { file }).map((document) => toData(document, asText2));
  return documents.length > 1 ? documents : documents[0] ?? null;
}
function parseDefinitions(text2, file) {
  const data = parseDataFile(text2, file);
  if (isMap2(data)) return data;
  throw invalid2(file, "it isn't a single map", "Write one `name: value` for each name.");
}
function isMap2(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Float);
}
function toData(node2, asText2) {
  if (node2.kind === "list") return node2.items.map((item) => toData(item, asText2));
  if (node2.kind === "map")
    return Object.fromEntries([...node2.entries].map(([key, item]) => [key, toData(item, asText2)]));
  if (typeof node2.value === "object") return asText2 ? void 0 : null;
  if (asText2 || /^[-+]?0\d+$/.test(node2.text)) return node2.text;
  return typeof node2.value === "number" && /^[-+]?\d*[.eE]/.test(node2.text) ? new Float(node2.value) : node2.value;
}
function readToml(text2, file) {
  try {
    return JSON.parse(JSON.stringify(parse(text2)));
  } catch (error) {
    throw error instanceof TomlError ? invalid2(file, `line ${error.line} isn't valid TOML`, "Fix the line.") : error;
  }
}
function invalid2(file, reason, hint) {
  return new UserError(`Cannot read values from ${file}: ${reason}`, {
    code: "input_invalid",
    hint,
    location: { file }
  });
}

// src/config/node-variables.ts
async function nodeVariables(sources, scope, revision) {
  const files = /* @__PURE__ */ new Map();
  for (const file of valueFiles(sources))
    files.set(file, parseDataFile(await read(file, revision), file, { asText: true }));
  const data = [];
  for (const file of sources.definitionFiles ?? [])
    data.push(...Object.entries(parseDefinitions(await read(file, revision), file)));
  const names = { ...scope, files: Object.fromEntries(files) };
  const variables = Object.entries(sources.variables).map(
    ([name, text2]) => [name, render(name, text2 ?? "", names)]
  );
  const definitions = Object.entries(sources.definitions).map(
    ([name, value]) => [name, define(name, value, names)]
  );
  return { environment: Object.fromEntries(variables), definitions: Object.fromEntries([...data, ...definitions]) };
}
function valueFiles({ variables, definitions }) {
  const texts = [...Object.values(variables), ...Object.values(definitions)].filter(
    (value) => typeof value === "string"
  );
  return new Set(texts.flatMap((text2) => text2.match(/(?<=\bfiles\[\s*["'])[^"']+/g) ?? []));
}
async function read(file, revision) {
  const text2 = await revision.files.read(file, revision);
  if (text2 !== void 0) return text2;
  throw new UserError(`Cannot read values from ${file}: there is no such file`, {
    code: "file_missing",
    hint: "Check the path in the settings. It starts at the repository root."
  });
}
function define(name, value, names) {
  if (typeof value !== "string") return value;
  const text2 = render(name, value, names);
  const expression = /^\{\{[-+]?((?:(?!\{\{).)*?)[-+]?\}\}$/.exec(value)?.[1];
  return expression === void 0 || text2 === "" ? text2 : JSON.parse(render(name, `{{ (${expression}) | tojson }}`, names));
}
function render(name, source, names) {
  if (!/\{[{%]/.test(source)) return source;
  try {
    return renderInline(source, names, { name: `variable ${name} of the settings` });
  } catch (error) {
    throw error instanceof UserError ? new UserError(error.message, { code: error.code, hint: error.hint }) : error;
  }
}

export {
  discoverNodes,
  clusterAt,
  compareNames,
  nodeSources,
  layerPath,
  Float,
  findInputs,
  readTemplateSettings,
  renderTemplate,
  parseDataFile,
  parseDefinitions,
  isMap2 as isMap,
  nodeVariables,
  valueFiles
};
