using Jarvis.Maintenance.Backups;

namespace Jarvis.Server.Setup;

/// <summary>Shows the key that a backup of Jarvis needs on another machine.</summary>
internal sealed class RecoveryKeyStep(RecoveryKeyService recoveryKey) : SetupStep
{
    public override string Id => "recovery-key";

    public override string Title => "Recovery key";

    public override bool Required => false;

    public override int Order => 450;

    public override ValueTask<bool> IsDoneAsync(CancellationToken cancellationToken) =>
        new(recoveryKey.GetStatus().Stored);
}
