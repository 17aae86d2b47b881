using System.ComponentModel;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Jarvis is up to date only if both <c>Update</c> and <c>UnknownBecause</c> are null.</summary>
public sealed record JarvisUpdateStatus(string Version, string? Update, string? UnknownBecause);

/// <summary>Tells whether there is a newer version of Jarvis itself.</summary>
internal sealed class JarvisUpdateTools(AptPackageReader apt, TimeProvider time)
{
    [
        Tool(Tier.Green),
        Description("The version of Jarvis itself, and the newer one in apt's local lists, if there is one.")
    ]
    [Examples(
        "is there an update for Jarvis",
        "is a new version of Jarvis available",
        "is Jarvis up to date",
        "am I running the latest release of Jarvis",
        "which version of Jarvis is this",
        "is there a newer Jarvis"
    )]
    [Title("Jarvis version")]
    [Headline(
        "This is Jarvis {version}, and {update} is available. The manual has the steps under Upgrading.",
        "This is Jarvis {version}. It is unknown whether there is a newer one: {unknownBecause}",
        "This is Jarvis {version}, the newest version in apt's lists."
    )]
    public async Task<JarvisUpdateStatus> GetJarvisUpdateAsync(CancellationToken cancellationToken = default)
    {
        var version = ProductVersion.Text;
        try
        {
            return await apt.ReadAsync(cancellationToken) is { } package
                ? new(package.Installed, package.Update, package.FindUnknownReason(time.GetUtcNow()))
                : new(version, null, "this installation does not use Jarvis's apt repository.");
        }
        catch (IOException e)
        {
            return new(version, null, e.Message);
        }
    }
}
