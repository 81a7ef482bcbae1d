machine:
    files:
        - path: /b
          content: y
        - path: /c
          content: z
