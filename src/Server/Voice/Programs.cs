using System.ComponentModel;
using System.Diagnostics;

namespace Jarvis.Server.Voice;

/// <summary>Something that voice needs is not installed, and the message says what.</summary>
internal sealed class MissingException(string message) : Exception(message);

/// <summary>Runs the programs that speak.</summary>
internal static class Programs
{
    public const int LargestAnswer = 16 * 1024 * 1024;

    /// <summary>Whether it is installed.</summary>
    public static bool Have(string program)
    {
        try
        {
            Start(new(program, ["--version"]) { RedirectStandardOutput = true }).Dispose();
            return true;
        }
        catch (MissingException)
        {
            return false;
        }
    }

    /// <summary>What the program writes. It is ended when it is no longer wanted.</summary>
    /// <exception cref="MissingException">It is not installed.</exception>
    /// <exception cref="InvalidDataException">It failed, or writes without an end.</exception>
    public static async Task<byte[]> RunAsync(
        string program,
        IEnumerable<string> arguments,
        CancellationToken cancellationToken
    )
    {
        using var process = Start(new(program, arguments) { RedirectStandardOutput = true });
        try
        {
            using var written = new MemoryStream();
            var buffer = new byte[16 * 1024];
            while (await process.StandardOutput.BaseStream.ReadAsync(buffer, cancellationToken) is > 0 and var read)
            {
                written.Write(buffer, 0, read);
                if (written.Length > LargestAnswer)
                {
                    throw new InvalidDataException($"{program} wrote more than {LargestAnswer:N0} bytes.");
                }
            }

            await process.WaitForExitAsync(cancellationToken);
            return process.ExitCode == 0
                ? written.ToArray()
                : throw new InvalidDataException($"{program} ended with exit code {process.ExitCode}.");
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill();
            }
        }
    }

    /// <exception cref="MissingException">It is not installed.</exception>
    public static Process Start(ProcessStartInfo how)
    {
        how.RedirectStandardError = true;
        try
        {
            var process = Process.Start(how)!;
            // One that is cut short complains on several lines, which say nothing to whoever reads the server's log.
            process.BeginErrorReadLine();
            return process;
        }
        catch (Win32Exception)
        {
            throw new MissingException($"{how.FileName} is not installed: apt-get install {how.FileName}.");
        }
    }
}
