using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>Journal text that a remote client chooses, such as a user name. It can imitate any error.</summary>
internal static partial class RemoteText
{
    /// <summary>Removes the message of a program that faces the network, and the user name of a failed Proxmox login.</summary>
    public static string Remove(string journalLine) => Pattern().Replace(journalLine, "${kept}");

    [GeneratedRegex(
        @"\A(?<kept>(?:.{15} \S+ )?(?:sshd|login\b|postfix|nginx|fail2ban)[^\s:]*:).*"
            + @"|(?<kept>authentication failure; rhost=\S*) user=.*",
        RegexOptions.Singleline
    )]
    private static partial Regex Pattern();
}
