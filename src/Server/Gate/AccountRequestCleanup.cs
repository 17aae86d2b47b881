using Jarvis.Safety;
using Jarvis.Server.Platform.Persistence;
using AccountStore = Jarvis.Server.Auth.Accounts.AccountStore;

namespace Jarvis.Server.Gate;

/// <summary>Withdraws the approval requests of a deleted account or a revoked key, and disowns the account's runs.</summary>
internal sealed partial class AccountRequestCleanup(
    SafetyKernel kernel,
    AccountStore accounts,
    ILogger<AccountRequestCleanup> log
) : IAccountData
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

    /// <summary>Withdraws the requests of the account's keys and apps that no longer exist.</summary>
    public async Task OnCredentialsRevokedAsync(string userName)
    {
        var remaining = await accounts.ListCredentialsAsync(userName, CancellationToken.None);
        try
        {
            foreach (var approval in kernel.Approvals.List(limit: int.MaxValue).Where(a => a.Person == userName))
            {
                if (FindKeyCaller(approval, userName) is var (caller, key) && !remaining.Exists(c => c.Name == key))
                {
                    kernel.Approvals.WithdrawOwn(approval.Id, caller);
                }
            }
        }
        catch (StoreUnavailableException e)
        {
            LogNotWithdrawn(userName, e.Message);
        }
    }

    private static (Caller Caller, string Key)? FindKeyCaller(Approval approval, string owner) =>
        approval.Actor.Split(':', 2) switch
        {
            ["key", var key] => (
                new Caller.ApiKey
                {
                    Key = key,
                    Owner = owner,
                    Role = Role.Viewer,
                    Limit = Tier.Green,
                },
                key
            ),
            ["mcp", var key] => (
                new Caller.McpClient
                {
                    Key = key,
                    Owner = owner,
                    Role = Role.Viewer,
                    Limit = Tier.Green,
                },
                key
            ),
            _ => null,
        };

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot withdraw the approval requests of {User}: {Reason}")]
    private partial void LogNotWithdrawn(string user, string reason);
}
