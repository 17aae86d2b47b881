using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Nodes that use your own SSH key (<c>Ssh:Hosts:0:…</c>). The first entry that matches a node applies, and takes
/// precedence over the key from Settings → SSH.
/// </summary>
public sealed class SshHostOptions : IValidatableObject
{
    internal const string Section = "Ssh:Hosts:*";
    internal const string NodePlaceholder = "{node}";
    internal const string DefaultPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// <summary>The cluster key. If empty, the entry applies to all clusters.</summary>
    [MaxLength(32)]
    public string Cluster { get; set; } = "";

    /// <summary>A node name or a pattern in which * matches any characters.</summary>
    [Required, Pattern(@"^[A-Za-z0-9*\-]{1,63}$", ErrorMessage = "a node name, in which * matches any characters")]
    public string Node { get; set; } = "*";

    /// <summary>The host name or IP address. <c>{node}</c> is replaced by the node name.</summary>
    [
        Required,
        Pattern(
            @"^[A-Za-z0-9.:{}\-]{1,253}$",
            ErrorMessage = "a host name or IP address, in which {{node}} is replaced by the node name"
        )
    ]
    public string Address { get; set; } = NodePlaceholder;

    /// <summary>The SSH port.</summary>
    [Range(1, 65_535)]
    public int Port { get; set; } = 22;

    /// <summary>The account that runs the commands. Accounts other than root use <c>sudo</c> where needed.</summary>
    [Required, Pattern(@"^[a-z_][a-z0-9_\-]{0,31}$", ErrorMessage = "a valid account name")]
    public string User { get; set; } = "jarvis";

    /// <summary>
    /// The private key file (OpenSSH or PEM), readable only by this server. Alternatively, a <c>.pub</c> file whose
    /// private key is held by the SSH agent at <c>SSH_AUTH_SOCK</c>.
    /// </summary>
    [Required(ErrorMessage = "{0} must be the path of a private key file. Create one with ssh-keygen -t ed25519.")]
    public string KeyFile { get; set; } = "";

    /// <summary>A file that contains the key's passphrase. Leave empty if the key has none.</summary>
    public string PassphraseFile { get; set; } = "";

    /// <summary>The PATH for commands on the node.</summary>
    [Required, Pattern(@"^/[^\0\n]{0,999}$", ErrorMessage = "a colon-separated list of absolute paths")]
    public string Path { get; set; } = DefaultPath;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var (name, file) in new[] { (nameof(KeyFile), KeyFile), (nameof(PassphraseFile), PassphraseFile) })
        {
            if (file.Length > 0 && !File.Exists(file))
            {
                yield return new($"the file {file} does not exist.", [name]);
            }
        }
    }
}
