namespace Jarvis.Platform.Search;

/// <summary>The optional connections that tools and pages can depend on.</summary>
internal enum Integration
{
    Home,
    Cameras,
    Ssh,

    /// <summary>A cluster of several nodes, or a guest that HA manages.</summary>
    Ha,

    /// <summary>App discovery is on for a cluster.</summary>
    Apps,
    Ups,
    WebSearch,
}

/// <summary>Declares that all tools of a class need an integration. Without it, the search does not suggest them.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class RequiresIntegrationAttribute(Integration integration) : Attribute
{
    public Integration Integration { get; } = integration;
}

/// <summary>Reports whether an integration is configured, which it also is while unreachable.</summary>
internal interface IIntegrationStatus
{
    Integration Integration { get; }

    bool IsConfigured { get; }
}
