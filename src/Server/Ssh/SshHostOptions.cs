using System.ComponentModel.DataAnnotations;

namespace Jarvis.Server.Ssh;

/// <summary>Nodes on which commands may be run by SSH (<c>Ssh:Hosts:0:…</c>); the first entry that fits a node counts. Without any,
/// nothing is ever run there.</summary>
public sealed class SshHostOptions : IValidatableObject
{
    internal const string Section = "Ssh:Hosts:*";
    internal const string WholeNode = "{node}";

    /// <summary>The key of the cluster; every cluster when empty.</summary>
    [MaxLength(32)]
    public string Cluster { get; set; } = "";

    /// <summary>A node's name, or a pattern for several: * stands for any characters.</summary>
    [
        Required,
        RegularExpression(
            @"^[A-Za-z0-9*\-]{1,63}$",
            ErrorMessage = "{0} must be a node's name, in which * stands for any characters."
        )
    ]
    public string Node { get; set; } = "*";

    /// <summary>Its name or address in the network; <c>{node}</c> stands for the node's name.</summary>
    [
        Required,
        RegularExpression(
            @"^[A-Za-z0-9.:{}\-]{1,253}$",
            ErrorMessage = "{0} must be a host's name or address, in which {{node}} stands for the node's name."
        )
    ]
    public string Address { get; set; } = WholeNode;

    /// <summary>The port of its SSH server.</summary>
    [Range(1, 65_535)]
    public int Port { get; set; } = 22;

    /// <summary>Who commands are run as. Anyone but root uses <c>sudo</c> for what needs it.</summary>
    [
        Required,
        RegularExpression(@"^[a-z_][a-z0-9_\-]{0,31}$", ErrorMessage = "{0} must be the name of an account there.")
    ]
    public string User { get; set; } = "jarvis";

    /// <summary>A file with the private key (OpenSSH or PEM), readable by this server alone; or, ending in <c>.pub</c>, with the public half of one
    /// that the SSH agent at <c>SSH_AUTH_SOCK</c> holds.</summary>
    [Required(ErrorMessage = "{0} must name a file with a private key; make one with ssh-keygen -t ed25519.")]
    public string KeyFile { get; set; } = "";

    /// <summary>A file with the passphrase of the key; empty when it has none.</summary>
    public string PassphraseFile { get; set; } = "";

    /// <summary>Folders in which commands are looked for there.</summary>
    [
        Required,
        RegularExpression(@"^/[^\0\n]{0,999}$", ErrorMessage = "{0} must be absolute folders with colons between them.")
    ]
    public string Path { get; set; } = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var (name, file) in new[] { (nameof(KeyFile), KeyFile), (nameof(PassphraseFile), PassphraseFile) })
        {
            if (file.Length > 0 && !File.Exists(file))
            {
                yield return new($"there is no file {file}.", [name]);
            }
        }
    }
}
