using Jarvis.Platform.Auth;

namespace Jarvis.Server.Setup;

/// <summary>Creates the first administrator account.</summary>
public sealed class AdminStep(AccountStore accounts) : SetupStep
{
    public override string Id => "admin";

    public override string Title => "Administrator";

    public override bool Required => true;

    public override int Order => 100;

    public override async ValueTask<bool> IsDoneAsync(CancellationToken cancellationToken) =>
        await accounts.HasAccountsAsync(cancellationToken);
}
