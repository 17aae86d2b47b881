namespace Jarvis.Integrations.Clusters;

/// <summary>Tells the search of the schema which writes Jarvis allows.</summary>
internal interface IApiWriteCatalog
{
    /// <summary>The name of the tool that runs the allowed writes.</summary>
    string Tool { get; }

    /// <summary>Returns null for a write that is not listed, and therefore refused.</summary>
    /// <param name="method">POST, PUT or DELETE.</param>
    /// <param name="template">The path as the schema spells it.</param>
    ApiWriteRule? Find(string method, string template);
}

/// <param name="Parameters">The allowed parameters, as the schema spells them, such as <c>virtiofs[n]</c>.</param>
/// <param name="Refusal">Null if the write is allowed. Otherwise a sentence with the reason, or with the tool to use.</param>
internal sealed record ApiWriteRule(IReadOnlyCollection<string> Parameters, string? Refusal = null);
