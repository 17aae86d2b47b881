using Jarvis.Safety;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Gate;

/// <summary>Withdraws the approval requests of a deleted account and disowns its runs.</summary>
internal sealed partial class AccountRequestCleanup(SafetyKernel kernel, ILogger<AccountRequestCleanup> log)
    : IAccountData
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

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot withdraw the approval requests of {User}: {Reason}")]
    private partial void LogNotWithdrawn(string user, string reason);
}
