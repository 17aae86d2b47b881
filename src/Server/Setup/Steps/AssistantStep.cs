using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Server.Setup;

/// <summary>Configures a language model. Without one, the built-in assistant answers.</summary>
internal sealed class AssistantStep(ModelSetupStatus models) : SetupStep
{
    public override string Id => "assistant";

    public override string Title => "Assistant";

    public override bool Required => false;

    public override int Order => 300;

    public override async ValueTask<bool> IsDoneAsync(CancellationToken cancellationToken) =>
        await models.AnyAsync(cancellationToken);
}
