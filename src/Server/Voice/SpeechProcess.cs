using System.ComponentModel;
using System.Diagnostics;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

/// <summary>A component that voice needs is not installed or not working. The message names it.</summary>
internal sealed class VoiceUnavailableException(string message) : Exception(message);

/// <summary>Runs external speech programs.</summary>
internal static class SpeechProcess
{
    public const int MaxOutputBytes = 16 * 1024 * 1024;

    /// <summary>Whether the program is installed.</summary>
    public static bool IsInstalled(string program)
    {
        try
        {
            Start(new(program, ["--version"]) { RedirectStandardOutput = true }).Dispose();
            return true;
        }
        catch (VoiceUnavailableException)
        {
            return false;
        }
    }

    /// <summary>Runs a program and returns its standard output. The process is killed on cancellation.</summary>
    /// <exception cref="VoiceUnavailableException">The program is not installed.</exception>
    /// <exception cref="InvalidDataException">The program failed or exceeded the output limit.</exception>
    public static async Task<byte[]> RunAsync(
        string program,
        IEnumerable<string> arguments,
        CancellationToken cancellationToken
    )
    {
        using var work = ExternalWork.Begin();
        using var process = Start(new(program, arguments) { RedirectStandardOutput = true });
        try
        {
            using var output = new MemoryStream();
            var buffer = new byte[16 * 1024];
            while (await process.StandardOutput.BaseStream.ReadAsync(buffer, cancellationToken) is > 0 and var read)
            {
                output.Write(buffer, 0, read);
                if (output.Length > MaxOutputBytes)
                {
                    throw new InvalidDataException($"{program} wrote more than {MaxOutputBytes:N0} bytes.");
                }
            }

            await process.WaitForExitAsync(cancellationToken);
            return process.ExitCode == 0
                ? output.ToArray()
                : throw new InvalidDataException($"{program} exited with code {process.ExitCode}.");
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill();
            }
        }
    }

    /// <exception cref="VoiceUnavailableException">The program is not installed.</exception>
    public static Process Start(ProcessStartInfo startInfo)
    {
        startInfo.RedirectStandardError = true;
        try
        {
            var process = Process.Start(startInfo)!;
            // Discard stderr. An interrupted program prints several lines that would only clutter the server log.
            // BeginErrorReadLine can leave a spinning thread if the process is disposed right after its start.
            _ = process.StandardError.BaseStream.CopyToAsync(Stream.Null);
            return process;
        }
        catch (Win32Exception)
        {
            throw new VoiceUnavailableException(
                $"{startInfo.FileName} is not installed: apt-get install {startInfo.FileName}."
            );
        }
    }
}
