// dev/lint-javascript copies this file beside the tools, where its imports are found.
import js from '@eslint/js';
import globals from 'globals';

export default [
    js.configs.recommended,
    {rules: {'eqeqeq': 'error', 'no-var': 'error', 'prefer-const': 'error'}},
    {files: ['src/main/resources/dev/shardwright/command-line/console/**', 'src/test/resources/console/**', 'dev/site/assets/**'], languageOptions: {globals: globals.browser}},
    {files: ['dev/**'], ignores: ['dev/site/assets/**'], languageOptions: {globals: globals.node}},
    // Filebeat runs ECMAScript 5, and calls the function process.
    {
        files: ['samples/log-stack/**'],
        languageOptions: {ecmaVersion: 5, sourceType: 'script', globals: {require: 'readonly'}},
        rules: {'no-var': 'off', 'no-unused-vars': ['error', {caughtErrors: 'none'}]},
    },
];
