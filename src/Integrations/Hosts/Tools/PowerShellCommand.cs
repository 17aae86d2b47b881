using System.Text;

namespace Jarvis.Integrations.Hosts;

/// <summary>Builds the guest agent command that runs a script on Windows.</summary>
internal static class PowerShellCommand
{
    /// <summary>The default is the OEM code page. Setting it fails if the process has no console.</summary>
    private const string UseUtf8Output = "try{[Console]::OutputEncoding=New-Object Text.UTF8Encoding}catch{};";

    /// <summary>The arguments are ASCII, because the Proxmox client needs <c>sh</c> in the guest for other text.</summary>
    public static string[] Create(string script) =>
        ["powershell.exe", "-NoProfile", "-NonInteractive", "-Command", UseUtf8Output + ToAscii(script)];

    // -EncodedCommand would turn the error output into XML.
    private static string ToAscii(string script) =>
        Ascii.IsValid(script)
            ? script
            : "Invoke-Expression ([Text.Encoding]::UTF8.GetString([Convert]::FromBase64String("
                + $"'{Convert.ToBase64String(Encoding.UTF8.GetBytes(script))}')))";
}
