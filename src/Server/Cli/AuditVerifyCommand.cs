using System.Globalization;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Cli;

/// <summary>
/// <c>jarvis audit verify</c>: verifies the audit log in the data folder. Works whether or not the server is running.
/// </summary>
internal static class AuditVerifyCommand
{
    public static async Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var data = CommandSettings.GetAccessibleDataFolder(CommandSettings.Load(args));
        try
        {
            if (DataFiles.FindLosses(data).Find(lost => lost.Database == DataFiles.Safety) is { } loss)
            {
                await args.Console.Error.WriteLineAsync($"jarvis: cannot verify the audit log: {loss.Message}.");
                return CliCommands.Failed;
            }

            var result = AuditTrail.VerifyFolder(data.Path, cancellationToken);
            if (result.Whole)
            {
                await args.Console.Output.WriteLineAsync(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"The audit log is intact: {result.Rows} {(result.Rows == 1 ? "row" : "rows")}, "
                            + $"{result.Removed} with deleted text."
                    )
                );
                return 0;
            }

            await args.Console.Error.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"jarvis: audit log verification failed at row {result.FirstBad}: {result.Why}"
                )
            );
        }
        catch (StoreUnavailableException e)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: {e.Message} Specify the data folder with --data DIR.");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: cannot verify the audit log: {e.Message}");
        }

        return CliCommands.Failed;
    }
}
