using Jarvis.Server.Monitoring;

namespace Jarvis.Server.Setup.Steps;

/// <summary>How much is done without a person when something goes wrong.</summary>
public sealed class AutonomyStep(AutonomySetUp autonomy) : SetupStep
{
    public override string Id => "autonomy";

    public override string Title => "When something goes wrong";

    public override bool Required => false;

    public override int Order => 250;

    public override async ValueTask<bool> IsDoneAsync(CancellationToken cancellationToken) =>
        await autonomy.IsChosenAsync(cancellationToken);
}
