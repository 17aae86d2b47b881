namespace Jarvis.Server.Setup;

/// <summary>Settings for the first-run setup wizard.</summary>
public sealed class SetupOptions
{
    /// <summary>Whether administrators see the setup wizard until it is finished or skipped.</summary>
    public bool Offer { get; set; } = true;
}
