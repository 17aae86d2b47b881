using System.Data.Common;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>
/// <c>jarvis admin reset-factors</c>: removes an account's lost second factors. Requires access to the data folder.
/// </summary>
internal static class ResetFactorsCommand
{
    public static async Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var configuration = CommandSettings.Load(args);
        var data = CommandSettings.GetAccessibleDataFolder(configuration);
        var admin = configuration["Auth:AdminUser"] ?? "admin";
        var user = Account.NormalizeName(args.Flags.GetValueOrDefault("--user", admin));
        try
        {
            if (!File.Exists(data.File("jarvis.db")))
            {
                return await FailAsync(
                    $"there is no jarvis.db in {data.Path}. Specify the data folder with --data DIR."
                );
            }

            cancellationToken.ThrowIfCancellationRequested();
            var result = SecondFactorStore.ResetOffline(data, user);
            if (result is ResetFactorsResult.UnknownAccount)
            {
                return await FailAsync($"there is no account '{user}'.");
            }

            if (user == admin)
            {
                File.Delete(data.File(EmergencySignInGuard.FileName));
            }

            await args.Console.Output.WriteLineAsync(
                result is ResetFactorsResult.Reset
                    ? $"Removed the second factors and recovery codes of {user} and ended the account's sessions."
                    : $"{user} has no second factor; nothing was changed."
            );
            return 0;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or DbException)
        {
            return await FailAsync(StorageFailure.Describe(e) ?? e.Message);
        }

        async Task<int> FailAsync(string reason)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: {reason}");
            return CliCommands.Failed;
        }
    }
}
