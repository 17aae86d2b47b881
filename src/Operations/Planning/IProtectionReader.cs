using Jarvis.Integrations.Clusters;

namespace Jarvis.Operations.Planning;

/// <summary>Asks the gate which nodes and guests are protected, so that a plan can skip or list them.</summary>
internal interface IProtectionReader
{
    /// <summary>Returns a sentence that names the guest, or null if it is not protected.</summary>
    string? FindForGuest(string cluster, int vmid);

    /// <summary>Also answers for a guest outside the caller's scope.</summary>
    bool IsProtected(LiveCluster cluster, GuestView guest);

    /// <summary>Returns a sentence that names the node, or null if it is not protected.</summary>
    Task<string?> FindForNodeAsync(string cluster, string node, CancellationToken cancellationToken);
}
