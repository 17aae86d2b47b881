using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The account of a new guest: root in a container, or the cloud-init user of a VM.</summary>
internal sealed partial record GuestLogin(string? User, SecretText? Password, IReadOnlyList<string>? SshPublicKeys)
{
    public const string PasswordDescription = "dashboard and scripts only; never ask the user for it";
    private const int MaxSshKeyLength = 3000;

    /// <summary>The keys, one per line; null if there are none.</summary>
    public string? Keys => SshPublicKeys is { Count: > 0 } ? string.Join('\n', SshPublicKeys) : null;

    public bool HasCredentials => Password is not null || Keys is not null;

    /// <exception cref="WrongStateException">The user name or a key is invalid.</exception>
    public void Validate()
    {
        if (User is not null && !UserPattern().IsMatch(User))
        {
            throw new WrongStateException(
                "A user name must have at most 32 letters, digits, dots, dashes and underscores, "
                    + "and must start with a letter or underscore.",
                "user"
            );
        }

        if (SshPublicKeys?.Any(k => k.Length > MaxSshKeyLength || !PublicKeyPattern().IsMatch(k)) is true)
        {
            throw new WrongStateException(
                "One of the keys is not an SSH public key. Each key must be one line, such as 'ssh-ed25519 AAAA… name'.",
                "ssh_public_keys"
            );
        }
    }

    /// <summary>Refuses the arguments that only cloud-init can apply to a VM.</summary>
    /// <exception cref="WrongStateException">One of them is set.</exception>
    public void RequireNoCloudInit(NetworkSettings network, string message)
    {
        var argument = this switch
        {
            { User: not null } => "user",
            { Password: not null } => "password",
            { Keys: not null } => "ssh_public_keys",
            _ when network.IsStatic => "ip_address",
            _ => null,
        };
        if (argument is not null)
        {
            throw new WrongStateException(message, argument);
        }
    }

    public Dictionary<string, string> ToCloudInitSettings()
    {
        Dictionary<string, string> settings = new(StringComparer.Ordinal);
        if (User is not null)
        {
            settings["ciuser"] = User;
        }

        if (Password is not null)
        {
            settings["cipassword"] = Password.Reveal();
        }

        if (Keys is not null)
        {
            // Proxmox expects this value to be URL-encoded, in addition to the encoding of the form.
            settings["sshkeys"] = Uri.EscapeDataString(Keys);
        }

        return settings;
    }

    /// <summary>The plan's rows. They say whether a password is set, never what it is.</summary>
    public IEnumerable<Change> Describe()
    {
        if (User is not null)
        {
            yield return new("User", null, User);
        }

        if (Password is not null)
        {
            yield return new("Password", null, "set");
        }

        if (SshPublicKeys is { Count: > 0 })
        {
            yield return new("SSH keys", null, Plural.Format(SshPublicKeys.Count, "key"));
        }
    }

    [GeneratedRegex(@"\A[a-zA-Z_][a-zA-Z0-9_.\-]{0,31}\z")]
    private static partial Regex UserPattern();

    [GeneratedRegex(
        @"\A(?:ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp(?:256|384|521)|sk-ssh-ed25519@openssh\.com|sk-ecdsa-sha2-nistp256@openssh\.com)"
            + @" [A-Za-z0-9+/]+={0,3}(?: [^\r\n]*)?\z"
    )]
    private static partial Regex PublicKeyPattern();
}
