using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Why apt cannot run on a node with the current setup.</summary>
internal sealed record UpgradeBlocker(string Reason, CauseCode? Cause);
