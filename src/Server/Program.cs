using Jarvis.Server.Cli;
using Jarvis.Server.Platform.Hosting;

NativeHeap.LimitArenas();
return await CliCommands.RunAsync(
    args,
    new(() => Console.IsInputRedirected ? Console.In : null, Console.Out, Console.Error),
    CancellationToken.None
);
