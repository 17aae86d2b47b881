using Jarvis.Gate.Hosting;

namespace Jarvis.Server.Setup;

/// <summary>
/// Sets the approval passphrase. Calls that give control over a host require it and are refused until it is set.
/// </summary>
public sealed class PassphraseStep(PassphraseStatusService keywords) : SetupStep
{
    public override string Id => "keyword";

    public override string Title => "Approval passphrase";

    public override bool Required => false;

    public override int Order => 400;

    public override ValueTask<bool> IsDoneAsync(CancellationToken cancellationToken) => new(keywords.IsSet);
}
