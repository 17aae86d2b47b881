using Jarvis.Platform.Auth;

namespace Jarvis.Server.Cli;

/// <summary>
/// <c>jarvis admin reset-factors</c>: removes an account's lost second factors. Requires access to the data folder.
/// </summary>
internal static class ResetFactorsCommand
{
    public static Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken) =>
        OfflineAccountCommand.RunAsync(args, account => ResetAsync(args, account, cancellationToken));

    private static async Task<string?> ResetAsync(
        ParsedArguments args,
        OfflineAccount account,
        CancellationToken cancellationToken
    )
    {
        var (_, data, user, isAdmin) = account;
        cancellationToken.ThrowIfCancellationRequested();
        var result = SecondFactorStore.ResetOffline(data, user);
        if (result is ResetFactorsResult.UnknownAccount)
        {
            return $"there is no account '{user}'.";
        }

        if (isAdmin)
        {
            File.Delete(data.File(EmergencySignInGuard.FileName));
        }

        await args.Console.Output.WriteLineAsync(
            result is ResetFactorsResult.Reset
                ? $"Removed the second factors and recovery codes of {user} and ended the account's sessions."
                : $"{user} has no second factor; nothing was changed."
        );
        return null;
    }
}
