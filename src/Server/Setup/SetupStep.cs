namespace Jarvis.Server.Setup;

/// <summary>
/// One step of the setup wizard. Public subclasses are registered automatically, and the web UI selects the step's page
/// by its ID.
/// </summary>
public abstract class SetupStep
{
    /// <summary>The lowercase ID that the web UI uses.</summary>
    public abstract string Id { get; }

    public abstract string Title { get; }

    /// <summary>Whether Jarvis cannot be used without this step.</summary>
    public abstract bool Required { get; }

    /// <summary>The sort order of the step. Leave gaps between the values.</summary>
    public abstract int Order { get; }

    /// <summary>Whether the step is complete.</summary>
    public abstract ValueTask<bool> IsDoneAsync(CancellationToken cancellationToken);
}
