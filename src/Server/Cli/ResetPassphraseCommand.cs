using Jarvis.Gate.Hosting;

namespace Jarvis.Server.Cli;

/// <summary>
/// <c>jarvis keyword reset</c>: removes a forgotten approval passphrase. Requires access to the data folder.
/// </summary>
internal static class ResetPassphraseCommand
{
    private static readonly TimeSpan ResetTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    public static async Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var data = CommandSettings.GetAccessibleDataFolder(CommandSettings.Load(args));
        try
        {
            if (!File.Exists(data.File("safety.db")))
            {
                return await FailAsync(
                    $"there is no safety.db in {data.Path}. Specify the data folder with --data DIR."
                );
            }

            var file = data.File(PassphraseResetWatcher.SignalFileName);
            cancellationToken.ThrowIfCancellationRequested();
            await File.WriteAllBytesAsync(file, [], CancellationToken.None);
            if (!data.IsInUse())
            {
                await args.Console.Output.WriteLineAsync(
                    "The server is not running. It will remove the approval passphrase when it starts. "
                        + "ORANGE calls will be denied until an administrator sets a new one."
                );
                return 0;
            }

            using var timeout = new CancellationTokenSource(ResetTimeout, TimeProvider.System);
            using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
            while (File.Exists(file) && !timeout.IsCancellationRequested)
            {
                await Task.Delay(PollInterval, TimeProvider.System, linked.Token)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            if (cancellationToken.IsCancellationRequested && File.Exists(file))
            {
                await args.Console.Error.WriteLineAsync(
                    "jarvis: interrupted; the server will still remove the approval passphrase."
                );
                return CliCommands.Interrupted;
            }

            if (File.Exists(file))
            {
                return await FailAsync(
                    "the server has not removed the approval passphrase yet. It will retry automatically; "
                        + "check its log for the cause."
                );
            }

            await args.Console.Output.WriteLineAsync(
                "Removed the approval passphrase. ORANGE calls are denied until an administrator sets a new "
                    + "one in the settings."
            );
            return 0;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return await FailAsync(e.Message);
        }

        async Task<int> FailAsync(string reason)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: {reason}");
            return CliCommands.Failed;
        }
    }
}
