using Jarvis.Server.Agent;

namespace Jarvis.Server.Setup.Steps;

/// <summary>A language model; what is built in answers without one.</summary>
public sealed class AssistantStep(ModelsSetUp models) : SetupStep
{
    public override string Id => "assistant";

    public override string Title => "Assistant";

    public override bool Required => false;

    public override int Order => 300;

    public override async ValueTask<bool> IsDoneAsync(CancellationToken cancellationToken) =>
        await models.AnyAsync(cancellationToken);
}
