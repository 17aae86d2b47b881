using Jarvis.Safety;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Operations.Migration;

/// <summary>A guest that cannot migrate, and why.</summary>
internal sealed record UnmovableGuest(GuestView Guest, string Reason, CauseCode? Cause = null);
