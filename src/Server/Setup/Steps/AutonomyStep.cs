using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Setup;

/// <summary>Chooses the autonomy level: which fixes may run without a user's approval.</summary>
public sealed class AutonomyStep(IAutonomySetupStatus autonomy) : SetupStep
{
    public override string Id => "autonomy";

    public override string Title => "When something goes wrong";

    public override bool Required => false;

    public override int Order => 250;

    public override async ValueTask<bool> IsDoneAsync(CancellationToken cancellationToken) =>
        await autonomy.IsChosenAsync(cancellationToken);
}
