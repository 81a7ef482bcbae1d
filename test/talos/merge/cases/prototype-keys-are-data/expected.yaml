machine:
    sysctls:
        a: "1"
        __proto__: "2"
        constructor: "3"
