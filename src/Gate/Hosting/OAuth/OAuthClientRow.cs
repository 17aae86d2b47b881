namespace Jarvis.Gate.Hosting;

/// <summary>A registered OAuth client. It has no access until a user consents.</summary>
internal sealed class OAuthClientRow
{
    public required Guid Id { get; set; }

    /// <summary>The display name. Untrusted text if the client registered itself.</summary>
    public required string Name { get; set; }

    /// <summary>The redirect URIs, separated by spaces.</summary>
    public required string RedirectUris { get; set; }

    /// <summary>The hash of the client secret, or null for a public client.</summary>
    public byte[]? SecretHash { get; set; }
    public required bool RequirePkce { get; set; }

    /// <summary>The administrator who added the client, or null if it registered itself.</summary>
    public string? CreatedBy { get; set; }

    /// <summary>The network address from which the client registered itself.</summary>
    public string? Address { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }

    /// <summary>Whether a user has ever consented to this client.</summary>
    public bool WasAuthorized { get; set; }

    public string[] GetRedirectUris() => RedirectUris.Split(' ');
}
