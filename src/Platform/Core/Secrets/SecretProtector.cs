using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>
/// Encrypts and decrypts the secrets that Jarvis stores. The keyring is loaded on first use, and created by the first
/// write to a data folder that has no encrypted secrets. Thread-safe.
/// </summary>
public sealed class SecretProtector
{
    private const string LossAdvice =
        "If the key is lost, restore a backup or run 'jarvis accept-loss secrets.key'; see docs/guide/data.md.";

    private readonly Lock _lock = new();
    private readonly ExternalKey? _previousKey;
    private Keyring? _keyring;

    /// <param name="dataFolder">The data folder.</param>
    /// <param name="options">The external key files, if any.</param>
    /// <param name="credentialsFolder">The folder in which systemd provides credentials, if any.</param>
    public SecretProtector(string dataFolder, SecretsOptions? options = null, string? credentialsFolder = null)
    {
        Folder = Path.TrimEndingDirectorySeparator(Path.GetFullPath(dataFolder));
        ExternalKey = ExternalKey.Find("Secrets:KeyFile", options?.KeyFile, ExternalKey.Credential, credentialsFolder);
        _previousKey = ExternalKey.Find(
            "Secrets:PreviousKeyFile",
            options?.PreviousKeyFile,
            $"{ExternalKey.Credential}-previous",
            credentialsFolder
        );
    }

    /// <summary>The absolute path of the data folder.</summary>
    public string Folder { get; }

    /// <summary>The configured external key. The keyring uses it from the next start on.</summary>
    internal ExternalKey? ExternalKey { get; }

    private string KeyringFile => Path.Combine(Folder, Keyring.FileName);

    /// <summary>Encrypts a secret for a text column in <c>jarvis.db</c>. Store the result as the whole value.</summary>
    /// <param name="purpose">Binds the value to its place, such as <c>totp/ACCOUNT</c>. Must never change.</param>
    /// <param name="secret">The secret.</param>
    /// <exception cref="IOException">The key is unavailable or cannot be created.</exception>
    public string Protect(string purpose, string secret) => Encrypt(purpose, Encoding.UTF8.GetBytes(secret));

    /// <exception cref="SecretUnavailableException">The key is unavailable, or the value is not intact.</exception>
    public string Unprotect(string purpose, string protectedValue) =>
        Encoding.UTF8.GetString(Decrypt(purpose, protectedValue));

    /// <summary>Whether a value from <see cref="Protect"/> is malformed, or its key is gone.</summary>
    internal bool IsLost(string protectedValue)
    {
        try
        {
            var keyId = SecretKey.Parse(protectedValue)?.KeyId;
            return LoadKeyring()?.Keys.Any(key => key.Id == keyId) is not true;
        }
        catch (SecretUnavailableException)
        {
            return true;
        }
    }

    /// <summary>Writes an encrypted file in the data folder atomically.</summary>
    /// <exception cref="IOException">The key is unavailable, or the file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be written.</exception>
    internal void WriteFile(string file, ReadOnlySpan<byte> secret, bool overwrite = true)
    {
        var value = Encrypt(SecretFileScanner.GetName(Folder, file), secret);
        DurableFile.Write(file, Encoding.ASCII.GetBytes(value + "\n"), overwrite);
    }

    /// <summary>Reads a secret file. Plain text, from an earlier release or an operator, is returned as it is.</summary>
    /// <exception cref="IOException">The file cannot be read or decrypted.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be opened.</exception>
    internal byte[] ReadFile(string file)
    {
        var content = TextFile.ReadBytes(file);
        return SecretKey.IsEncrypted(content)
            ? Decrypt(SecretFileScanner.GetName(Folder, file), Encoding.ASCII.GetString(content))
            : content;
    }

    internal string ReadText(string file) => TextFile.Decode(ReadFile(file));

    /// <summary>Describes why the stored secrets cannot be used at all. Null if they can. Changes nothing.</summary>
    internal string? FindKeyProblem()
    {
        try
        {
            _ = ExternalKey?.Load(Folder);
            return FindKeyringProblem();
        }
        catch (SecretUnavailableException e)
        {
            return e.Message;
        }
    }

    /// <summary>Like <see cref="FindKeyProblem"/>, but ignores an external key that the keyring does not use yet.</summary>
    internal string? FindKeyringProblem()
    {
        try
        {
            var keyring = LoadKeyring();
            var keyIds = FindEncryptedFiles()
                .Select(file => SecretKey.Parse(file.Text)?.KeyId)
                .OfType<string>()
                .ToList();
            return keyring is not null && keyIds.Count > 0 && !keyring.Keys.Any(key => keyIds.Contains(key.Id))
                ? $"{KeyringFile} is not the key that the stored secrets were encrypted with. {LossAdvice}"
                : null;
        }
        catch (SecretUnavailableException e)
        {
            return e.Message;
        }
    }

    /// <summary>Returns null if the data folder has neither a keyring nor encrypted secrets.</summary>
    /// <exception cref="SecretUnavailableException">The keyring is lost, damaged or needs another external key.</exception>
    internal Keyring? LoadKeyring()
    {
        lock (_lock)
        {
            return _keyring ??= ReadKeyring();
        }
    }

    /// <summary>For a command that migrates a copy in memory: a folder without a key gets one that is never saved.</summary>
    internal SecretProtector WithTemporaryKeyIfNeeded() =>
        FindKeyringProblem() is null && LoadKeyring() is null
            ? new SecretProtector(Folder) { _keyring = new Keyring([SecretKey.Generate()], null) }
            : this;

    /// <summary>The ID of the external key that the stored keyring needs. Null if it needs none or is unreadable.</summary>
    internal string? GetStoredExternalKeyId()
    {
        try
        {
            return Keyring.GetExternalKeyId(TextFile.Read(KeyringFile));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Whether the configured external key is not the one that the existing keyring is encrypted with.</summary>
    internal bool HasNewExternalKey() =>
        ExternalKey is not null && LoadKeyring() is { } keyring && keyring.ExternalKeyId != ExternalKey.Load(Folder).Id;

    /// <summary>Adds a new current key in one atomic write. Call this only while holding the folder lock.</summary>
    /// <param name="storeInDataFolder">Stops using an external key.</param>
    /// <exception cref="IOException">The keyring cannot be read or written; nothing was changed.</exception>
    internal void AddKey(bool storeInDataFolder = false)
    {
        lock (_lock)
        {
            var old = LoadKeyring();
            if (old is { ExternalKeyId: not null } && ExternalKey is null && !storeInDataFolder)
            {
                throw new SecretUnavailableException("Secrets:KeyFile is not set. Set it to the new key file.");
            }

            if (old?.Keys.Count >= Keyring.MaxKeys)
            {
                throw new SecretUnavailableException($"{KeyringFile} has reached the limit of {Keyring.MaxKeys} keys.");
            }

            var externalKey = storeInDataFolder ? null : ExternalKey?.Load(Folder);
            var keyring = new Keyring([SecretKey.Generate(), .. old?.Keys ?? []], externalKey?.Id);
            DurableFile.Write(KeyringFile, keyring.Serialize(externalKey), overwrite: old is not null);
            _keyring = keyring;
        }
    }

    /// <summary>Encrypts a value again with the current key. Null if it already uses that key or is not intact.</summary>
    internal string? Reencrypt(string text)
    {
        if (LoadKeyring() is not { } keyring || SecretKey.Parse(text) is not { } value)
        {
            return null;
        }

        return keyring.Keys.Skip(1).FirstOrDefault(key => key.Id == value.KeyId)?.Decrypt(value) is { } secret
            ? keyring.Current.Encrypt(value.PurposeHash, secret)
            : null;
    }

    /// <summary>Returns a copy of the keyring file that needs no external key. Null if no such key is configured.</summary>
    /// <exception cref="SecretUnavailableException">The configured key is unreadable or wrong.</exception>
    internal byte[]? Export(string keyringFile) =>
        ExternalKey is null && _previousKey is null
            ? null
            : ParseKeyring(TextFile.Read(keyringFile)).Serialize(externalKey: null);

    private string Encrypt(string purpose, ReadOnlySpan<byte> secret)
    {
        lock (_lock)
        {
            if (LoadKeyring() is null)
            {
                AddKey();
            }

            return _keyring!.Current.Encrypt(SecretKey.HashPurpose(purpose), secret);
        }
    }

    private byte[] Decrypt(string purpose, string text)
    {
        var keyring = LoadKeyring() ?? throw CreateMissingKeyringError();
        var value = SecretKey.Parse(text) ?? throw CreateError("it is damaged");
        var key = keyring.Keys.FirstOrDefault(candidate => candidate.Id == value.KeyId)
            ?? throw CreateError($"its key is not in {Keyring.FileName}");
        if (!value.PurposeHash.AsSpan().SequenceEqual(SecretKey.HashPurpose(purpose)))
        {
            throw CreateError("it was stored under another name");
        }

        return key.Decrypt(value) ?? throw CreateError("it is damaged");

        SecretUnavailableException CreateError(string cause) =>
            new($"Cannot decrypt the stored secret {purpose}: {cause}. Restore it from a backup, or replace it.");
    }

    private Keyring? ReadKeyring()
    {
        if (!File.Exists(KeyringFile))
        {
            return FindEncryptedFiles().Count == 0 ? null : throw CreateMissingKeyringError();
        }

        string text;
        try
        {
            text = TextFile.Read(KeyringFile);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new SecretUnavailableException($"Cannot read {KeyringFile}: {e.Message}", e);
        }

        return ParseKeyring(text);
    }

    private Keyring ParseKeyring(string text)
    {
        var externalKey = Keyring.GetExternalKeyId(text) is { } id ? LoadExternalKey(id) : null;
        return Keyring.Parse(text, externalKey)
            ?? throw new SecretUnavailableException($"{KeyringFile} is damaged. {LossAdvice}");
    }

    private SecretKey LoadExternalKey(string id)
    {
        var current = ExternalKey?.Load(Folder);
        if (current?.Id == id)
        {
            return current;
        }

        if (_previousKey?.Load(Folder) is { } previous && previous.Id == id)
        {
            return previous;
        }

        var cause = current is null
            ? $"but no such key is configured. Set Secrets:KeyFile, or provide the systemd credential {ExternalKey.Credential}"
            : $"but {ExternalKey!.Source} has the key {current.Id}. Use the right key file; to change the key, name the "
                + $"old file in Secrets:PreviousKeyFile";
        throw new SecretUnavailableException(
            $"The secrets in {Folder} are encrypted with the external key {id}, {cause}. {LossAdvice}"
        );
    }

    private List<SecretFile> FindEncryptedFiles() => SecretFileScanner.Scan(Folder).FindAll(file => file.IsEncrypted);

    private SecretUnavailableException CreateMissingKeyringError() =>
        new($"{KeyringFile} is missing, but the data folder has encrypted secrets. {LossAdvice}");
}
