using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>
/// The random key that encrypts the secrets in a backup. It is stored in the data folder, so that backups need no
/// input, and by an administrator, so that they outlast the machine. No backup contains it unencrypted.
/// </summary>
internal sealed class RecoveryKey
{
    public const string FileName = "recovery.key";

    /// <summary>Holds the ID of the confirmed key, so that a new key needs a new confirmation.</summary>
    private const string ConfirmationFile = "recovery-key-stored";

    // Crockford's base32 has no letters that are mistaken for digits. 32 characters are 160 bits.
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int Length = 32;
    private const int GroupLength = 4;
    private const int IdLength = 4;

    private RecoveryKey(string characters)
    {
        Text = string.Join('-', characters.Chunk(GroupLength).Select(group => new string(group)));
        Id = Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.ASCII.GetBytes(Text), "key id"u8), 0, IdLength);
    }

    /// <summary>The key as users see it.</summary>
    public string Text { get; }

    /// <summary>Identifies the key without revealing it.</summary>
    public string Id { get; }

    /// <summary>Ignores case, dashes and white space. Returns null if the text is not a recovery key.</summary>
    public static RecoveryKey? Parse(string text)
    {
        var characters = string.Concat(text.Where(char.IsLetterOrDigit))
            .ToUpperInvariant()
            .Replace('O', '0')
            .Replace('I', '1')
            .Replace('L', '1');
        return characters.Length == Length && characters.All(Alphabet.Contains) ? new(characters) : null;
    }

    /// <summary>Returns null if the folder has no usable key.</summary>
    public static RecoveryKey? Find(DataFolder folder)
    {
        try
        {
            return Parse(TextFile.Read(folder.File(FileName)));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <exception cref="IOException">The key is damaged, or cannot be read or created.</exception>
    /// <exception cref="UnauthorizedAccessException">The key cannot be read or created.</exception>
    public static RecoveryKey LoadOrCreate(DataFolder folder)
    {
        var file = folder.File(FileName);
        if (!File.Exists(file))
        {
            try
            {
                new RecoveryKey(RandomNumberGenerator.GetString(Alphabet, Length)).Save(folder);
            }
            catch (IOException) when (File.Exists(file))
            {
                // Another process was first.
            }
        }

        return Parse(TextFile.Read(file))
            ?? throw new IOException($"{file} is damaged. Write your recovery key to it, or delete it for a new key.");
    }

    /// <summary>Whether an administrator has confirmed that this key is stored outside the machine.</summary>
    public bool IsConfirmed(DataFolder folder) =>
        File.Exists(folder.File(ConfirmationFile)) && TextFile.Read(folder.File(ConfirmationFile)).Trim() == Id;

    /// <exception cref="IOException">The confirmation cannot be saved.</exception>
    public void Confirm(DataFolder folder) => DataInventory.WriteLines(folder, ConfirmationFile, [Id]);

    /// <exception cref="IOException">The folder already has a key, or cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The folder cannot be written.</exception>
    public void Save(DataFolder folder)
    {
        var file = folder.File(FileName);
        DurableFile.Write(file, Encoding.ASCII.GetBytes(Text + "\n"), overwrite: false);
        if (Environment.IsPrivilegedProcess && FileOwner.Find(folder.Path) is { User: not 0 } owner)
        {
            owner.AssignToEntry(file);
        }
    }
}
