customization: { extraKernelArgs: ["host={{ .Node.Host }}"] }
