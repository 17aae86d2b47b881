using Jarvis.Platform.Core;
using Jarvis.Server.Cli;

NativeHeap.LimitArenas();
return await CliCommands.RunAsync(
    args,
    new(() => Console.IsInputRedirected ? Console.In : null, Console.Out, Console.Error),
    CancellationToken.None
);
