namespace Jarvis.Integrations.Clusters;

/// <summary>Options for the catalog of known errors and the patrol.</summary>
public sealed class KnownErrorsOptions
{
    /// <summary>
    /// A YAML file with your own entries, which is read again when it changes. By default, <c>known-errors.yaml</c> in
    /// the data folder.
    /// </summary>
    public string? File { get; set; }

    /// <summary>Whether new lines in the journal of each node are matched against the catalog and reported.</summary>
    public bool Patrol { get; set; } = true;

    /// <summary>
    /// Whether a language model, if configured, investigates a repeated journal error that is not in the catalog, at
    /// most once a day. The cost counts as normal model spending.
    /// </summary>
    public bool InvestigateUnknown { get; set; } = true;
}
