using Jarvis.Platform.Auth;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Withdraws the approval requests of a deleted or lowered account or a revoked key, and disowns a deleted account's runs.
/// </summary>
internal sealed partial class AccountRequestCleanup(
    SafetyKernel kernel,
    AccountStore accounts,
    ILogger<AccountRequestCleanup> log
) : IDelegatedAccess
{
    public Task OnDeletedAsync(string userName)
    {
        try
        {
            kernel.DeletedAccounts.Disown(userName);
        }
        catch (StoreUnavailableException e)
        {
            // The requests cannot run anyway, because the gate compares the account's ID.
            LogNotWithdrawn(userName, e.Message);
        }

        return Task.CompletedTask;
    }

    public Task OnAccessChangedAsync(AccessChange change)
    {
        try
        {
            if (change.IsNarrowing)
            {
                kernel.Approvals.WithdrawForLowered(change.User, stopJobs: change.After.Role < AccountRole.Operator);
            }
        }
        catch (StoreUnavailableException e)
        {
            LogNotWithdrawn(change.User, e.Message);
        }

        return Task.CompletedTask;
    }

    /// <summary>Withdraws the requests and stops the jobs of the account's keys and apps that no longer exist.</summary>
    public async Task OnCredentialsRevokedAsync(string userName)
    {
        var remaining = (await accounts.ListCredentialsAsync(userName, CancellationToken.None))
            .Where(credential => credential.Kind is CredentialKinds.ApiKeys or CredentialKinds.ConnectedApps)
            .Select(credential => credential.Name)
            .ToHashSet(StringComparer.Ordinal);
        try
        {
            kernel.Approvals.WithdrawForRevoked(caller =>
                caller.Person == userName && FindKeyName(caller) is { } key && !remaining.Contains(key)
            );
        }
        catch (StoreUnavailableException e)
        {
            LogNotWithdrawn(userName, e.Message);
        }
    }

    private static string? FindKeyName(Caller caller) =>
        (caller as Caller.ApiKey)?.Key ?? (caller as Caller.McpClient)?.Key;

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot withdraw the approval requests of {User}: {Reason}")]
    private partial void LogNotWithdrawn(string user, string reason);
}
