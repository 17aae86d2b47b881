using Jarvis.Safety;

namespace Jarvis.Platform.Search;

/// <summary>Decides which entries of the index are suggested to a caller. The safety gate still checks every call.</summary>
internal sealed class CapabilityFilter(IEnumerable<IIntegrationStatus> integrations)
{
    /// <summary>Whether an entry is within the caller's role and scope.</summary>
    public static bool IsPermitted(Capability capability, Caller caller) =>
        caller.Role >= capability.MinRole && capability.Scope.Allows(caller.Access);

    /// <summary>True for null, which stands for no requirement.</summary>
    public bool IsConfigured(Integration? integration) =>
        integration is null || integrations.Any(status => status.Integration == integration && status.IsConfigured);

    /// <summary>Accepts the entries that the caller can use now: permitted, not forbidden, and configured.</summary>
    public Func<Capability, bool> Create(Caller caller)
    {
        var configured = integrations.Where(status => status.IsConfigured).Select(s => s.Integration).ToHashSet();
        return capability =>
            IsPermitted(capability, caller)
            && !capability.IsForbidden
            && (capability.Requires is not { } integration || configured.Contains(integration));
    }
}
